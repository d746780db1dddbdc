package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.managed.ForcedMembership;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.spi.LogWrite;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class ForcedClusterTest {
    private static final int KEYS = 50;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// The old membership is in the log, or only in a snapshot.
    @ParameterizedTest
    @ValueSource(strings = {"100000", "10"})
    void theLastMemberKeepsItsDataAndGrowsAgain(String entriesPerSnapshot) throws IOException {
        var old =
                members.three(
                        Map.of(
                                "snapshot.entries_max",
                                entriesPerSnapshot,
                                "internal.log_retention_entries",
                                "1"));
        var last = members.followers(old).getFirst();
        for (var i = 0; i < KEYS; i++) {
            put(last, "k" + i);
        }
        members.advance(Duration.ofSeconds(5));
        old.forEach(SimulatedServer::crash);

        last.forceNewCluster();
        put(last, "k");
        members.restart(last);
        members.awaitLeader(last);

        assertThat(count(last)).isEqualTo(KEYS + 1);
        assertThat(last.state().membership().members()).containsExactly(last.id());
        var request =
                MemberAddRequest.newBuilder()
                        .addPeerURLs("http://" + SimulatedCluster.peerAddress(4))
                        .build();
        var id =
                ClusterGrpc.newBlockingStub(members.channel(last))
                        .memberAdd(request)
                        .getMember()
                        .getID();
        assertThat(id).as("the ids of the lost members are not used again").isEqualTo(4);
        var added = members.start(VirtualMembers.joining(id, old));
        members.await(() -> added.state().committed().membership().isVoter(added.id()));
        assertThat(count(added)).isEqualTo(KEYS + 1);
    }

    @Test
    void revisionsThatOnlyTheLostMembersHadAreNotUsedAgain() throws IOException {
        var old = members.three();
        var leader = members.leader(old);
        var last = members.followers(old).getFirst();
        members.separate(last);
        put(leader, "lost");
        var seen = put(leader, "lost");
        old.forEach(SimulatedServer::crash);

        last.forceNewCluster();

        assertThat(put(last, "k")).isGreaterThan(seen);
        var past = RangeRequest.newBuilder().setKey(copyFromUtf8("k")).setRevision(seen).build();
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(members.channel(last)).range(past))
                .hasMessageContaining("compacted");
    }

    @Test
    void takesEffectAgainOnlyAfterAStartWithoutTheSetting() {
        var member = members.alone();
        var first = requireNonNull(member.identity()).cluster();
        var second = clusterAfterForcing(member);
        assertThat(second).isNotEqualTo(first);
        assertThat(second >> Integer.SIZE).as("its name").isEqualTo(first >> Integer.SIZE);

        assertThat(clusterAfterForcing(member)).isEqualTo(second);

        members.restart(member);
        assertThat(clusterAfterForcing(member)).isNotEqualTo(second);
    }

    @Test
    void isHarmlessOnAMemberThatHadItFromTheStart() {
        var member = members.alone(Map.of("cluster.force_new", "true"));
        var first = requireNonNull(member.identity()).cluster();

        assertThat(clusterAfterForcing(member)).isEqualTo(first);
    }

    private long clusterAfterForcing(SimulatedServer member) {
        members.stop(member);
        member.forceNewCluster();
        members.awaitLeader(member);
        return requireNonNull(member.identity()).cluster();
    }

    @Test
    void aMemberWithoutDataHasNothingToForce() throws IOException {
        try (var stores = members.add(VirtualMembers.settings(1, 3, Map.of())).openStores()) {
            assertThat(ForcedMembership.prepare(stores)).isEmpty();
        }
    }

    @Test
    void aMemberThatHasDiscardedDataIsRejected() throws IOException {
        var member = members.add(VirtualMembers.settings(1, 3, Map.of()));
        try (var stores = member.openStores()) {
            stores.log()
                    .write(new LogWrite(Ballot.NONE.withCorruption(Ballot.UNKNOWN), 0, List.of()));
        }

        assertThatIOException()
                .isThrownBy(() -> {
                    try (var stores = member.openStores()) {
                        ForcedMembership.prepare(stores);
                    }
                })
                .withMessageContaining("discarded corrupt data");
    }

    private long put(SimulatedServer member, String key) {
        members.awaitLeader(member);
        return KVGrpc.newBlockingStub(members.channel(member))
                .put(PutRequest.newBuilder().setKey(copyFromUtf8(key)).build())
                .getHeader()
                .getRevision();
    }

    private long count(SimulatedServer member) {
        var all =
                RangeRequest.newBuilder().setKey(copyFromUtf8("k")).setRangeEnd(copyFromUtf8("l"));
        return KVGrpc.newBlockingStub(members.channel(member)).range(all.build()).getCount();
    }
}
