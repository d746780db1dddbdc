package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.core.MemberId;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.service.membership.RevisionBump;
import io.balsa.server.startup.RestoredDirectory;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class RestoredClusterTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void membersThatAreRestoredAtDifferentTimesAgreeOnOneBump() throws Exception {
        var restored = List.of(restore(1, 1_000), restore(2, 2_000), restore(3, 3_000));

        var written = put(restored.getFirst());

        assertThat(written).isIn(1_001L, 2_001L, 3_001L);
        assertThat(restored).map(this::revision).containsOnly(written);
    }

    /// The leader's log has an entry at the index of each member's own bump.
    @Test
    void aMemberThatIsRestoredAfterTheFirstWriteDiscardsItsBump() throws Exception {
        var first = restore(1, 1_000);
        var second = restore(2, 1_000);
        var written = put(first);

        var late = restore(3, 900_000);

        assertThat(List.of(first, second, late)).map(this::revision).containsOnly(written);
    }

    @Test
    void revisionsFitTheNumbersOfLuaAndJavaScript() {
        assertThat(RevisionBump.at(Instant.parse("2056-01-01T00:00:00Z")).revision())
                .isLessThan(100_000_000_000_000L);
        assertThat(RevisionBump.at(Instant.parse("4000-01-01T00:00:00Z")).revision())
                .isLessThan(1L << 53);
    }

    private SimulatedServer restore(long id, long revision) throws Exception {
        var voters = new TreeMap<MemberId, String>();
        for (var voter = 1; voter <= 3; voter++) {
            voters.put(MemberId.of(voter), SimulatedCluster.peerAddress(voter));
        }
        var options =
                new RestoredDirectory.Options(
                        new RevisionBump(revision), Duration.ZERO, Checksum.REQUIRED);
        var member = members.add(VirtualMembers.settings(id, 3, Map.of()));
        member.restore(
                new RestoredDirectory(new KvStore().content(), options, Progress.IGNORED), voters);
        member.start();
        return member;
    }

    private long put(SimulatedServer member) {
        members.awaitLeader(member);
        var put = PutRequest.newBuilder().setKey(copyFromUtf8("k")).build();
        return KVGrpc.newBlockingStub(members.channel(member)).put(put).getHeader().getRevision();
    }

    private long revision(SimulatedServer member) {
        var get = RangeRequest.newBuilder().setKey(copyFromUtf8("k")).build();
        return KVGrpc.newBlockingStub(members.channel(member)).range(get).getHeader().getRevision();
    }
}
