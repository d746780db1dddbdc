package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The cost of a large store's snapshot is proportional to what changed. Deltas are merged, and
/// read at startup.
class DeltaSnapshotsTest {
    private static final int KEYS = 1_000;
    private static final ByteString LARGE = ByteString.copyFrom(new byte[20_000]);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void holdWhatChangedUntilTheyAreMerged() throws IOException {
        var server =
                members.alone(
                        Map.of("snapshot.entries_max", "50", "snapshot.max_delta_chain", "3"));
        for (var key = 0; key < KEYS; key++) {
            put(server, key, LARGE);
        }

        members.await(() -> {
            putSome(server);
            return metric(server, "raft_snapshot_merge_success_total.*chain_length.*") >= 1;
        });

        assertThat(metric(server, "raft_snapshot_checkpoint_size_bytes.*"))
                .as("the index, without the values")
                .isBetween(KEYS * 10.0, KEYS * 100.0);
        var before = keyValues(server);
        members.await(() -> {
            putSome(server);
            return metric(server, "raft_snapshot_delta_chain_length.*") > 0;
        });
        assertThat(metric(server, "raft_snapshot_delta_cumulative_mb.*")).isLessThan(0.01);
        assertThat(files(server, ".delta")).isPositive();

        members.restart(server);
        members.awaitLeader(server);
        assertThat(keyValues(server)).isEqualTo(before);
        assertThat(files(server, ".snapshot")).isEqualTo(1);
    }

    /// Fewer than would be a delta of everything.
    private void putSome(SimulatedServer server) {
        for (var key = 0; key < 60; key++) {
            put(server, key, ByteString.copyFromUtf8("small"));
        }
    }

    private void put(SimulatedServer server, int key, ByteString value) {
        var name = ByteString.copyFromUtf8("key-" + key);
        KVGrpc.newBlockingStub(members.channel(server))
                .put(PutRequest.newBuilder().setKey(name).setValue(value).build());
    }

    /// All keys and values, without their revisions.
    private Map<ByteString, ByteString> keyValues(SimulatedServer server) {
        var zero = ByteString.copyFrom(new byte[1]);
        var all = RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build();
        var found = new HashMap<ByteString, ByteString>();
        KVGrpc.newBlockingStub(members.channel(server))
                .range(all)
                .getKvsList()
                .forEach(keyValue -> found.put(keyValue.getKey(), keyValue.getValue()));
        return found;
    }

    private static long files(SimulatedServer server, String suffix) throws IOException {
        return server.disk().list().stream().filter(name -> name.endsWith(suffix)).count();
    }

    private double metric(SimulatedServer server, String name) {
        var line =
                Pattern.compile("(?m)^" + name + " ([0-9.E]+)$")
                        .matcher(http.get(server, "/metrics"));
        return line.find() ? Double.parseDouble(line.group(1)) : 0;
    }
}
