package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.MemberId;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.Map;

/// Checks that configured values have an effect.
class ConfiguredMembersTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void useNoLeaseReadsByDefault() {
        var server = members.alone();

        read(server);

        assertThat(count(server, RaftCounter.READS_LEASE)).isZero();
        assertThat(count(server, RaftCounter.READS_LINEARIZABLE)).isPositive();
    }

    @Test
    void useLeaseReadsIfEnabled() {
        var server = members.alone(Map.of("raft.lease_reads", "true"));

        read(server);

        assertThat(count(server, RaftCounter.READS_LEASE)).isPositive();
    }

    @Test
    void takeASnapshotAfterTheConfiguredEntries() {
        var server = members.alone(Map.of("snapshot.entries_max", "5"));
        for (var i = 0; i < 10; i++) {
            write(server);
        }

        members.await(() -> server.state().log().snapshot().index() > 0);
    }

    @Test
    void takeASnapshotAfterSomeTime() {
        var server =
                members.alone(
                        Map.of(
                                "snapshot.entries_max", "0",
                                "snapshot.bytes_max", "0",
                                "snapshot.checkpoint_interval_secs", "1"));
        write(server);

        members.await(() -> server.state().log().snapshot().index() > 0);
    }

    /// The leader transfers leadership to the third member automatically, and not to the one with
    /// the lower priority.
    @Test
    void leadByTheirPriorities() {
        var priorities = new String[] {"1", "0", "100"};
        var settings = VirtualMembers.settingsOfThree(Map.of());
        for (var i = 0; i < priorities.length; i++) {
            settings.get(i).put("raft.priority", priorities[i]);
            settings.get(i).put("internal.transfer_on_shutdown", "false");
        }
        var servers = new ArrayList<>(members.startAll(settings));
        var first = servers.getFirst();
        write(first);
        for (var server : servers) {
            var last = first.state().lastEntry();
            members.await(() -> server.state().lastEntry().equals(last));
        }
        var third = MemberId.of(3);
        if (!third.equals(first.state().leader())) {
            members.stop(first);
            servers.remove(first);
        }

        for (var server : servers) {
            members.await(() -> third.equals(server.state().leader()));
        }
    }

    private static long count(SimulatedServer server, RaftCounter counter) {
        return server.running().kernel().node().counters().of(counter);
    }

    private void read(SimulatedServer server) {
        var _ = kv(server).range(RangeRequest.newBuilder().setKey(KEY).build());
    }

    private void write(SimulatedServer server) {
        var _ = kv(server).put(PutRequest.newBuilder().setKey(KEY).setValue(KEY).build());
    }

    private KVBlockingStub kv(SimulatedServer server) {
        return KVGrpc.newBlockingStub(members.channel(server));
    }
}
