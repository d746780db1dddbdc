package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.admin.EntryId;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.client.admin.Membership;
import io.balsa.client.admin.OtherMembers;
import io.balsa.client.admin.Promotion;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Cluster administration with the Java client.
class ClientAdminTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// The client contacts the last member first, which never is the leader.
    @Test
    void growsAndShrinksAClusterThroughAFollower() {
        var servers = members.threeUnbootstrapped();
        var first = endpoint(servers.getFirst());
        var three = servers.stream().map(ClientAdminTest::address).toList();
        var admin = client(servers.reversed()).asyncAdmin();
        assertThat(members.await(admin.status(first)).role()).isEqualTo(Role.NOT_A_MEMBER);

        members.await(admin.init(first, List.of()));
        for (var learner : three.subList(1, 3)) {
            members.await(admin.addLearner(learner, Promotion.MANUAL, MINUTE));
        }
        assertThat(voters(members.await(admin.promote(List.of(2L))))).containsExactly(1L, 2L);
        assertThat(voters(members.await(admin.changeMembership(three, OtherMembers.REMOVE))))
                .containsExactly(1L, 2L, 3L);
        members.await(admin.transfer(2));
        assertThat(members.leader(servers)).isSameAs(servers.get(1));
        var removed = members.await(admin.remove(List.of(3L)));
        assertThat(voters(removed)).containsExactly(1L, 2L);
        assertThat(removed.retired()).containsExactly(3L);
        assertThat(members.await(admin.snapshot(first)).index()).isPositive();
    }

    @Test
    void findsTheNextLeaderWhenTheOldOneIsGone() {
        var servers = members.three();
        var leader = members.leader(servers);
        var admin = client(servers).asyncAdmin();
        var gone = leader.id().value();
        members.await(admin.promote(List.of(gone))); // The client now knows the leader.

        members.stop(leader);
        var removed = members.await(admin.remove(List.of(gone)));

        assertThat(voters(removed)).hasSize(2).doesNotContain(gone);
    }

    @Test
    void failsOverWhenTheLeaderHangs() {
        var servers = members.three();
        var leader = members.leader(servers);
        var admin = client(servers).asyncAdmin();
        var voter = List.of(leader.id().value());
        members.await(admin.promote(voter)); // The client now knows the leader.

        leader.running().process().control().pause();

        assertThat(voters(members.await(admin.promote(voter)))).containsExactly(1L, 2L, 3L);
    }

    @Test
    void changesOnlyTheMembershipThatIsExpected() {
        var servers = members.three();
        var expecting = client(servers).asyncAdmin().withExpected(new EntryId(99, 99));

        var failure = failure(expecting.remove(List.of(3L)));

        assertThat(failure.reason()).isEqualTo(FailureReason.CHANGE_REJECTED);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure.leader().orElseThrow().id())
                .isEqualTo(members.leader(servers).id().value());
    }

    @Test
    void bootstrapsAClusterOnlyOnce() {
        var server = members.alone();

        var failure =
                failure(client(List.of(server)).asyncAdmin().init(endpoint(server), List.of()));

        assertThat(failure.reason()).isEqualTo(FailureReason.ALREADY_INITIALIZED);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    @Test
    void watchesAMemberUntilItEnds() {
        var server = members.alone();
        var client = client(List.of(server));
        var seen = new ArrayList<MemberStatus>();
        var watch = client.asyncAdmin().watch(endpoint(server), seen::add);
        members.await(() -> !seen.isEmpty());

        members.await(client.asyncKeys().put("k", "v"));
        var written = server.state().lastEntry().index();
        members.await(() -> seen.getLast().lastEntry().index() >= written);
        members.stop(server);

        assertThat(failure(watch.end())).isNotNull();
    }

    @Test
    void endsAWatchThatIsClosed() {
        var server = members.alone();
        var seen = new ArrayList<MemberStatus>();
        var watch = client(List.of(server)).asyncAdmin().watch(endpoint(server), seen::add);
        members.await(() -> !seen.isEmpty());

        watch.close();

        assertThat(watch.end()).isCompleted();
    }

    private BalsaClient client(List<SimulatedServer> servers) {
        var endpoints = servers.stream().map(SimulatedServer::address).toArray(String[]::new);
        return members.client().javaClient(ClientOptions.of(endpoints));
    }

    private CallFailure failure(CompletableFuture<?> call) {
        return catchThrowableOfType(CallFailure.class, () -> members.await(call));
    }

    private static Endpoint endpoint(SimulatedServer server) {
        return Endpoint.parse(server.address());
    }

    private static MemberAddress address(SimulatedServer server) {
        var id = server.id().value();
        return MemberAddress.of(id, SimulatedCluster.peerAddress(id));
    }

    private static List<Long> voters(Membership membership) {
        return membership.members().stream().filter(Member::isVoter).map(Member::id).toList();
    }
}
