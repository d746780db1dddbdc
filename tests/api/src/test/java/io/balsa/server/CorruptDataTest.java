package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.raft.core.LogTrust;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Flips a bit of a stopped member's files, and starts it again.
class CorruptDataTest {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[20_000]);
    private static final int KEYS = 80;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @ParameterizedTest
    @ValueSource(strings = {".log", ".snapshot"})
    void peersRepairCorruptData(String suffix) throws IOException {
        var servers =
                members.three(
                        Map.of("snapshot.entries_max", "50", "raft.log_retention_entries", "0"));
        var leader = members.leader(servers);
        var corrupt = members.followers(servers).getFirst();
        put(leader, "before");
        members.await(() ->
                corrupt.state().appliedIndex() > KEYS
                        && corrupt.state().log().snapshot().index() > 0);
        members.stop(corrupt);
        flipABit(corrupt, suffix, 0);
        put(leader, "after");

        corrupt.start();

        assertThat(corrupt.disk().list()).anyMatch(name -> name.endsWith(".damaged"));
        members.await(() -> corrupt.state().logTrust() == LogTrust.PROVEN);
        members.await(() -> corrupt.state().appliedIndex() >= leader.state().commitIndex());
        assertThat(keysAt(corrupt)).hasSize(2 * KEYS).isEqualTo(keysAt(leader));
    }

    /// Two of three members are corrupt in different ways. The third is intact and has all data.
    @Test
    void theOnlyIntactMemberRepairsAllOthers() throws IOException {
        var servers = members.three();
        put(members.leader(servers), "key");
        members.await(() ->
                servers.stream().map(it -> it.state().appliedIndex()).distinct().count() == 1);
        servers.forEach(members::stop);
        flipABit(servers.get(0), ".log", 1);
        flipABit(servers.get(1), ".log", 5);

        servers.getFirst().start();
        assertThatThrownBy(
                        () -> keysAt(servers.getFirst()),
                        "an empty store is no old state of the cluster")
                .isInstanceOf(StatusRuntimeException.class);
        servers.forEach(SimulatedServer::start);

        assertThat(members.leader(servers)).isSameAs(servers.get(2));
        for (var server : servers) {
            members.await(() -> server.state().logTrust() == LogTrust.PROVEN);
            assertThat(keysAt(server)).hasSize(KEYS);
        }
    }

    private List<KeyValue> keysAt(SimulatedServer server) {
        return KVGrpc.newBlockingStub(members.channel(server)).range(allKeys()).getKvsList();
    }

    private static RangeRequest allKeys() {
        return RangeRequest.newBuilder()
                .setKey(zero())
                .setRangeEnd(zero())
                .setSerializable(true)
                .setKeysOnly(true)
                .build();
    }

    private void put(SimulatedServer server, String prefix) {
        var keys = KVGrpc.newBlockingStub(members.channel(server));
        for (var number = 0; number < KEYS; number++) {
            var key = ByteString.copyFromUtf8(prefix + number);
            keys.put(PutRequest.newBuilder().setKey(key).setValue(VALUE).build());
        }
    }

    private static ByteString zero() {
        return ByteString.copyFrom(new byte[1]);
    }

    /// Within the first value of a file.
    ///
    /// @param skipped how many older files with this suffix to skip
    private static void flipABit(SimulatedServer server, String suffix, int skipped)
            throws IOException {
        var disk = server.disk();
        disk.powerOn();
        var file =
                disk.list().stream()
                        .filter(name -> name.endsWith(suffix))
                        .skip(skipped)
                        .findFirst()
                        .orElseThrow();
        disk.flipBit(file, Byte.SIZE * VALUE.size() / 2);
    }
}
