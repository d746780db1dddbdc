package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The cost of a large store's snapshot is proportional to what changed. Deltas are merged, and
/// read at startup.
@Order(2) // Slow classes start first.
class DeltaSnapshotsIT {
    private static final int KEYS = 1_000;
    private static final ByteString LARGE = ByteString.copyFrom(new byte[20_000]);

    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void holdWhatChangedUntilTheyAreMerged() throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.directory()));
        settings.put("snapshot.entries_max", "50");
        settings.put("snapshot.max_delta_chain", "3");
        var server = members.start(settings);
        TestMembers.awaitLeader(server);
        for (var key = 0; key < KEYS; key++) {
            put(server, key, LARGE);
        }

        TestMembers.await(() -> {
            putSome(server);
            return metric(server, "raft_snapshot_merge_success_total.*chain_length.*") >= 1;
        });

        assertThat(metric(server, "raft_snapshot_checkpoint_size_bytes.*"))
                .isGreaterThan(KEYS * 20_000 * 0.9);
        var before = keyValues(server);
        TestMembers.await(() -> {
            putSome(server);
            return metric(server, "raft_snapshot_delta_chain_length.*") > 0;
        });
        assertThat(metric(server, "raft_snapshot_delta_cumulative_mb.*")).isBetween(0.0, 1.0);
        assertThat(files(settings, ".delta")).isPositive();
        server.close();
        var again = members.start(settings);
        TestMembers.awaitLeader(again);
        assertThat(keyValues(again)).isEqualTo(before);
        assertThat(files(settings, ".snapshot")).isEqualTo(1);
    }

    /// Fewer than would be a delta of everything.
    private void putSome(Server server) {
        for (var key = 0; key < 60; key++) {
            put(server, key, ByteString.copyFromUtf8("small"));
        }
    }

    private void put(Server server, int key, ByteString value) {
        var name = ByteString.copyFromUtf8("key-" + key);
        KVGrpc.newBlockingStub(members.channel(server))
                .put(PutRequest.newBuilder().setKey(name).setValue(value).build());
    }

    /// All keys and values, without their revisions.
    private Map<ByteString, ByteString> keyValues(Server server) {
        var zero = ByteString.copyFrom(new byte[1]);
        var all = RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build();
        var found = new HashMap<ByteString, ByteString>();
        KVGrpc.newBlockingStub(members.channel(server))
                .withMaxInboundMessageSize(64 << 20)
                .range(all)
                .getKvsList()
                .forEach(keyValue -> found.put(keyValue.getKey(), keyValue.getValue()));
        return found;
    }

    private static int files(Map<String, String> settings, String suffix) {
        var directory = Path.of(settings.get("node.data_dir"), "snapshots");
        return directory.toFile().list((_, name) -> name.endsWith(suffix)).length;
    }

    private static double metric(Server server, String name) {
        var uri = URI.create("http://" + server.clientAddress() + "/metrics");
        try (var client = HttpClient.newHttpClient()) {
            var text = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
            var line = Pattern.compile("(?m)^" + name + " ([0-9.E]+)$").matcher(text.body());
            return line.find() ? Double.parseDouble(line.group(1)) : 0;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
