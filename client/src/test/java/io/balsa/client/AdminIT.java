package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.admin.EntryId;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.client.admin.Membership;
import io.balsa.client.admin.OtherMembers;
import io.balsa.client.admin.Promotion;
import io.balsa.server.Server;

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
        assertThat(admin.status(first).role()).isEqualTo(Role.NOT_A_MEMBER);

        admin.init(first, List.of());
        for (var id : List.of(2L, 3L)) {
            admin.addLearner(address(servers, id), Promotion.MANUAL, LiveCluster.TIMEOUT);
        }
        var promoted = admin.promote(List.of(2L));
        assertThat(voters(promoted)).containsExactly(1L, 2L);
        var three = List.of(address(servers, 1), address(servers, 2), address(servers, 3));
        assertThat(voters(admin.changeMembership(three, OtherMembers.REMOVE)))
                .containsExactly(1L, 2L, 3L);
        admin.transfer(2);
        assertThat(LiveCluster.leader(servers)).isSameAs(servers.get(1));
        var removed = admin.remove(List.of(3L));
        assertThat(voters(removed)).containsExactly(1L, 2L);
        assertThat(removed.retired()).containsExactly(3L);
        assertThat(admin.snapshot(first).index()).isPositive();
    }

    @Test
    void findsTheNextLeaderWhenTheOldOneIsGone() throws Exception {
        var servers = cluster.three();
        var leader = LiveCluster.leader(servers);
        var order = new ArrayList<>(List.of(leader));
        order.addAll(LiveCluster.without(leader, servers));
        var admin = cluster.client(order).admin();
        var gone = leader.state().member().value();
        admin.promote(List.of(gone));

        leader.close();
        var removed = admin.remove(List.of(gone));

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

            var membership = admin.withTimeout(Duration.ofSeconds(6)).promote(List.of(2L));

            assertThat(membership.members()).isEmpty();
            assertThat(hanging.promotions).hasValue(2);
        }
    }

    @Test
    void changesOnlyTheMembershipThatIsExpected() throws Exception {
        var servers = cluster.three();
        var admin = cluster.client(servers).admin();
        var expecting = admin.withExpected(new EntryId(99, 99));

        var failure = catchThrowableOfType(CallFailure.class, () -> expecting.remove(List.of(3L)));

        assertThat(failure.reason()).isEqualTo(FailureReason.CHANGE_REJECTED);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure.leader().orElseThrow().id())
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
        var before = next(seen).lastEntry().index();

        client.keys().put("k", "v");
        while (next(seen).lastEntry().index() <= before) {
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
        return MemberAddress.of(id, server.peerAddress().toString());
    }

    private static List<Long> voters(Membership membership) {
        return membership.members().stream()
                .filter(Member::isVoter)
                .map(member -> member.id())
                .toList();
    }
}
