package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.server.Server;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.EntryId;
import io.balsa.wire.v1.Member;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.Membership;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.Role;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

@Order(2) // Slow classes start first.
class AdminIT {
    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    /// The client contacts the last member first, which becomes the leader only after a transfer.
    @Test
    void growsAndShrinksAClusterThroughAFollower() throws Exception {
        var servers = cluster.threeUnbootstrapped();
        var first = LiveCluster.endpointOf(servers.getFirst());
        var admin = cluster.client(servers.reversed()).admin();
        assertThat(admin.status(first).getRole()).isEqualTo(Role.ROLE_NOT_A_MEMBER);

        admin.init(first, List.of());
        for (var id : List.of(2L, 3L)) {
            admin.addLearner(
                    AddLearnerRequest.newBuilder()
                            .setMember(address(servers, id))
                            .setBlocking(true)
                            .build());
        }
        var promoted = admin.promote(PromoteRequest.newBuilder().addLearners(2).build());
        assertThat(voters(promoted)).containsExactly(1L, 2L);
        var three =
                ChangeMembershipRequest.newBuilder()
                        .addVoters(address(servers, 1))
                        .addVoters(address(servers, 2))
                        .addVoters(address(servers, 3))
                        .build();
        assertThat(voters(admin.changeMembership(three))).containsExactly(1L, 2L, 3L);
        admin.transfer(2);
        assertThat(LiveCluster.leader(servers)).isSameAs(servers.get(1));
        var removed = admin.remove(RemoveRequest.newBuilder().addMembers(3).build());
        assertThat(voters(removed)).containsExactly(1L, 2L);
        assertThat(removed.getRetiredList()).containsExactly(3L);
        assertThat(admin.snapshot(first).getIndex()).isPositive();
    }

    @Test
    void findsTheNextLeaderWhenTheOldOneIsGone() throws Exception {
        var servers = cluster.three();
        var leader = LiveCluster.leader(servers);
        var order = new ArrayList<>(List.of(leader));
        order.addAll(LiveCluster.without(leader, servers));
        var admin = cluster.client(order).admin();
        var gone = leader.state().member().value();
        admin.promote(PromoteRequest.newBuilder().addLearners(gone).build());

        leader.close();
        var removed = admin.remove(RemoveRequest.newBuilder().addMembers(gone).build());

        assertThat(voters(removed)).hasSize(2).doesNotContain(gone);
    }

    /// It accepts the change and then hangs, like a stopped process.
    @Test
    void failsOverWhenTheLeaderHangs() throws Exception {
        try (var hanging = new HangingLeader()) {
            var options =
                    ClientOptions.of(hanging.endpoint())
                            .withTimeout(LiveCluster.TIMEOUT)
                            .withAttemptTimeout(Duration.ofMillis(200));
            var admin = cluster.client(options).admin();
            admin.status(Endpoint.parse(hanging.endpoint())); // It is connected.

            var membership =
                    admin.withTimeout(Duration.ofSeconds(6))
                            .promote(PromoteRequest.newBuilder().addLearners(2).build());

            assertThat(membership.getMembersList()).isEmpty();
            assertThat(hanging.promotions).hasValue(2);
        }
    }

    @Test
    void changesOnlyTheMembershipThatIsExpected() throws Exception {
        var servers = cluster.three();
        var admin = cluster.client(servers).admin();
        var request =
                RemoveRequest.newBuilder()
                        .addMembers(3)
                        .setExpected(EntryId.newBuilder().setTerm(99).setIndex(99))
                        .build();

        var failure = catchThrowableOfType(CallFailure.class, () -> admin.remove(request));

        assertThat(failure.reason()).isEqualTo(FailureReason.CHANGE_REJECTED);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure.leader().orElseThrow().getId())
                .isEqualTo(LiveCluster.leader(servers).state().member().value());
    }

    @Test
    void bootstrapsAClusterOnlyOnce() throws Exception {
        var server = cluster.alone();
        var admin = cluster.client(List.of(server)).admin();

        var failure =
                catchThrowableOfType(
                        CallFailure.class,
                        () -> admin.init(LiveCluster.endpointOf(server), List.of()));

        assertThat(failure.reason()).isEqualTo(FailureReason.ALREADY_INITIALIZED);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    @Test
    void failsImmediatelyWhenAMemberIsDown() throws Exception {
        var server = cluster.alone();
        var endpoint = LiveCluster.endpointOf(server);
        var admin = cluster.client(List.of(server)).admin().withTimeout(Duration.ofHours(1));
        server.close();

        var failure = catchThrowableOfType(CallFailure.class, () -> admin.status(endpoint));

        assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure).hasMessageStartingWith(endpoint + ": ");
    }

    /// gRPC's own reconnect backoff would grow to minutes.
    @Test
    void reconnectsOnEveryStatusRequestToALostMember() throws Exception {
        try (var port = new ClosingPort()) {
            var options = ClientOptions.of(port.endpoint());
            var lost = Endpoint.parse(port.endpoint());
            var admin = cluster.client(options).admin();
            var watches = cluster.client(options).asyncAdmin();

            port.awaitConnections(() ->
                    assertThatThrownBy(() -> admin.status(lost)).isInstanceOf(CallFailure.class));
            port.awaitConnections(() ->
                    assertThatThrownBy(() -> watches.watch(lost, _ -> {}).end().get())
                            .hasCauseInstanceOf(CallFailure.class));
        }
    }

    @Test
    void watchesAMemberUntilItEnds() throws Exception {
        var server = cluster.alone();
        var client = cluster.client(List.of(server));
        var seen = new LinkedBlockingQueue<MemberStatus>();
        var watch =
                cluster.keep(client.asyncAdmin().watch(LiveCluster.endpointOf(server), seen::add));
        var before = next(seen).getLastEntry().getIndex();

        client.keys().put("k", "v");
        while (next(seen).getLastEntry().getIndex() <= before) {
            // An earlier status; read the next one.
        }
        server.close();

        var failure =
                catchThrowableOfType(
                        ExecutionException.class, () -> watch.end().get(60, TimeUnit.SECONDS));
        assertThat(failure).hasCauseInstanceOf(CallFailure.class);
    }

    @Test
    void endsAWatchThatIsClosed() throws Exception {
        var server = cluster.alone();
        var client = cluster.client(List.of(server));
        var seen = new LinkedBlockingQueue<MemberStatus>();
        var watch = client.asyncAdmin().watch(LiveCluster.endpointOf(server), seen::add);
        next(seen);

        watch.close();

        assertThat(watch.end()).isCompleted();
    }

    private static MemberStatus next(LinkedBlockingQueue<MemberStatus> seen) throws Exception {
        var next = seen.poll(60, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    private static MemberAddress address(List<Server> servers, long id) {
        var server = servers.get((int) (id - 1));
        return MemberAddress.newBuilder()
                .setId(id)
                .setPeerAddress(server.peerAddress().toString())
                .build();
    }

    private static List<Long> voters(Membership membership) {
        return membership.getMembersList().stream()
                .filter(Member::getVoter)
                .map(member -> member.getAddress().getId())
                .toList();
    }
}
