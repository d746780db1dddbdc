package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.time.TimeMarker.RevisionBump;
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
    void theFirstLeaderBumpsTheRevisionBeforeAnyRequestAndIgnoresAWrongClock() throws Exception {
        var restored = List.of(restore(1), restore(2), restore(3));
        var now = restored.getLast().host().timeOfDay();
        restored.getFirst().host().offsetWallClock(Duration.ofDays(-100).toNanos());

        var first = revision(restored.getFirst());

        assertThat(first)
                .isBetween(
                        RevisionBump.at(now).revision(),
                        RevisionBump.at(now.plusSeconds(5)).revision());
        assertThat(put(restored.getFirst())).isEqualTo(first + 1);
        assertThat(restored.getFirst().state().term()).isLessThan(10);
    }

    @Test
    void aMemberDoesNotServeAloneAndOneThatIsRestoredLaterCatchesUp() throws Exception {
        var first = restore(1);
        var local =
                RangeRequest.newBuilder().setKey(copyFromUtf8("k")).setSerializable(true).build();
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(members.channel(first)).range(local))
                .hasMessageStartingWith("UNAVAILABLE");
        var second = restore(2);
        var written = put(first);

        var late = restore(3);

        assertThat(List.of(first, second, late)).map(this::revision).containsOnly(written);
    }

    @Test
    void revisionsFitTheNumbersOfLuaAndJavaScript() {
        assertThat(RevisionBump.at(Instant.parse("2056-01-01T00:00:00Z")).revision())
                .isLessThan(100_000_000_000_000L);
        assertThat(RevisionBump.at(Instant.parse("4000-01-01T00:00:00Z")).revision())
                .isLessThan(1L << 53);
    }

    private SimulatedServer restore(long id) throws Exception {
        var voters = new TreeMap<MemberId, String>();
        for (var voter = 1; voter <= 3; voter++) {
            voters.put(MemberId.of(voter), SimulatedCluster.peerAddress(voter));
        }
        var options = RestoredStore.Options.DEFAULT;
        var member = members.add(VirtualMembers.settings(id, 3, Map.of()));
        member.restore(
                new RestoredStore(new KvStore().content(), options, Progress.IGNORED), voters);
        member.start();
        members.runUntil(member::isUp);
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
