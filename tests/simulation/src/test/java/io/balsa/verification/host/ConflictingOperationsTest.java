package io.balsa.verification.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.host.HostSetup.HostOptions;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.history.Register;
import io.balsa.raft.testkit.simulation.RegisterMap;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Operations on hosts that contradict or overtake each other, or fail halfway. In virtual time.
class ConflictingOperationsTest {
    private static final GroupId GROUP = new GroupId(1);
    private static final Set<MemberId> VOTERS = Set.of(id(1), id(2), id(3));

    private final SimulatedHosts cluster =
            new SimulatedHosts(
                    RaftHostTest.calm(), 5, HostOptions.DEFAULT, new SplittableRandom(1));
    private final HostLivenessCheck liveness =
            new HostLivenessCheck(cluster, new HostClients(cluster, new SplittableRandom(2)));

    @BeforeEach
    void startHosts() {
        cluster.members().forEach(SimulatedHost::start);
        cluster.run(1);
    }

    // ---- Creation ----

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicasThatWereCreatedWithDifferentHostsElectNoLeader(boolean restarts) {
        cluster.skipChecks(GROUP);
        cluster.hostOf(id(3)).crash();
        var first = host(1).create(GROUP, VOTERS);
        var second = host(2).create(GROUP, Set.of(id(1), id(2), id(3), id(4), id(5)));
        await(first.thenCompose(_ -> second));
        if (restarts) {
            restart(1);
            restart(2);
        }

        cluster.hostOf(id(3)).start();
        cluster.run(10);

        assertThat(node(1).state().leader()).isNull();
        assertThat(node(2).state().leader()).isNull();
    }

    @Test
    void aRepeatedCreationMustNameTheSameHosts() {
        create();

        assertThatThrownBy(() -> await(host(2).create(GROUP, Set.of(id(2)))))
                .hasMessageContaining("other hosts");
        await(host(2).create(GROUP, VOTERS));
    }

    @Test
    void aReplicaThatHasVotedIsNotGivenOtherHosts() {
        var _ = host(1).create(GROUP, VOTERS);
        var deadline = cluster.time().now() + cluster.scenario().timing().electionMaxNanos();
        while (host(2).node(GROUP).filter(it -> it.state().term() > 1).isEmpty()) {
            assertThat(cluster.time().now()).isLessThan(deadline);
            cluster.time().runUntil(cluster.time().now() + 10_000);
        }
        requireNonNull(cluster.hostOf(id(1)).process()).pause();
        cluster.run(1);
        restart(2);

        await(host(2).create(GROUP, Set.of(id(2))));
        requireNonNull(cluster.hostOf(id(1)).process()).resume();
        liveness.awaitSilence();

        assertThat(node(2).state().membership().voters()).isEqualTo(VOTERS);
    }

    @Test
    void hostsMayKnowEachOtherByDifferentAddresses() {
        cluster.skipChecks(GROUP);
        host(2).addHost(id(3), "alias:1");

        var _ = host(1).create(GROUP, VOTERS);
        await(host(2).create(GROUP, VOTERS));
        cluster.run(5);
        await(node(1).propose(new RegisterMap().command("key", new Register.Action.Delete())));
        cluster.run(30);

        assertThat(host(2).status().stopped()).isZero();
        assertThat(node(2).divergedFrom()).isEmpty();
    }

    // ---- Deletion ----

    @Test
    void aGroupIsAlsoDeletedOnHostsThatItHasNotReachedYet() {
        await(host(2).delete(GROUP));
        await(host(3).delete(GROUP));
        await(host(1).create(GROUP, VOTERS));
        cluster.run(3);
        await(host(1).delete(GROUP));
        cluster.run(3);

        assertThat(host(2).groups()).isEmpty();
        assertThat(host(3).groups()).isEmpty();
    }

    @Test
    void aDeletedReplicaIsReplacedOnItsOwnHost() {
        create();
        await(host(3).delete(GROUP));
        await(host(3).delete(GROUP));

        await(node(1).membership().remove(id(3)));
        await(node(1).membership().addLearner(id(1_000_003), "host-3", true));
        cluster.run(10);
        liveness.awaitSilence();

        assertThat(cluster.membership(GROUP).voters()).containsExactly(id(1), id(2), id(1_000_003));
    }

    @Test
    void aLearnerDoesNotEraseTheVoterOnItsHost() {
        create();

        await(node(1).membership().addLearner(id(1_000_002), "host-2", false));
        await(node(1).membership().addLearner(id(1_000_003), "host-3", false));
        cluster.run(5);
        assertThat(node(2).state().member()).isEqualTo(id(2));
        assertThat(node(3).state().member()).isEqualTo(id(3));

        await(node(1).membership().remove(id(3)));
        cluster.run(5);
        assertThat(node(3).state().member()).isEqualTo(id(1_000_003));
    }

    @Test
    void aLearnerWhoseAdditionIsOverwrittenLeavesNoReplicaBehind() {
        create();
        var leader = cluster.leaderOf(GROUP).orElseThrow().member();
        VOTERS.forEach(voter -> cluster.network().cut(leader, voter));

        var membership = cluster.hostOf(leader).host().node(GROUP).orElseThrow().membership();
        var _ = membership.addLearner(id(4), "host-4", true);
        cluster.run(10);
        cluster.network().heal();
        cluster.run(10);

        assertThat(cluster.membership(GROUP).members()).isEqualTo(VOTERS);
        assertThat(host(4).groups()).isEmpty();
    }

    // ---- Moves ----

    @Test
    void aMoveToAHostThatIsDownLeavesNoLearnerBehind() {
        create();
        cluster.hostOf(id(4)).crash();

        assertThatThrownBy(() -> await(host(2).move(GROUP, id(3), id(4))))
                .hasMessageContaining("host 4 has failed or does not respond");
        assertThat(cluster.membership(GROUP).members()).isEqualTo(VOTERS);

        cluster.hostOf(id(4)).start();
        await(host(2).move(GROUP, id(3), id(4)));
    }

    @Test
    void aMoveToAHostThatHasDeletedTheGroupSucceedsWhenItIsRepeated() {
        create();
        await(host(4).delete(GROUP));

        await(host(2).move(GROUP, id(3), id(4)).exceptionally(_ -> null));
        await(host(2).move(GROUP, id(3), id(4)));

        assertThat(cluster.membership(GROUP).members()).contains(id(1_000_004)).hasSize(3);
    }

    @Test
    void aReplicaThatHasSkippedAnIdCanMove() {
        create();
        await(node(1).membership().addLearner(id(1_000_004), "host-4", true));
        cluster.run(10);

        await(host(1).move(GROUP, id(4), id(5)));
        await(host(1).move(GROUP, id(3), id(4)));

        assertThat(cluster.membership(GROUP).members())
                .containsExactly(id(1), id(2), id(5), id(2_000_004));
    }

    @Test
    void onlyOneOfTwoMovesOfAReplicaSucceeds() {
        create();

        var first = host(3).move(GROUP, id(3), id(4));
        var second = host(3).move(GROUP, id(3), id(5));

        await(first);
        assertThatThrownBy(() -> await(second)).isInstanceOf(CompletionException.class);
        assertThat(cluster.membership(GROUP).members()).containsExactly(id(1), id(2), id(4));
    }

    @Test
    void aMoveEndsWhenItsGroupIsDeleted() {
        create();

        var move = host(2).move(GROUP, id(3), id(4));
        cluster.members().forEach(each -> await(each.host().delete(GROUP)));

        await(move.exceptionally(_ -> null));
        cluster.run(3);
        assertThat(cluster.members()).allMatch(each -> each.host().groups().isEmpty());
    }

    // ---- State machines ----

    @Test
    void aStateMachineThatThrowsStopsOnlyItsGroup() {
        cluster.skipChecks(GROUP);
        await(host(1).create(GROUP, VOTERS));
        var other = await(host(1).create(new GroupId(2), VOTERS));

        var malformed = node(1).propose(ByteBuffer.allocate(0));

        assertThatThrownBy(() -> await(malformed)).isInstanceOf(CompletionException.class);
        assertThat(await(other.read(Consistency.LINEARIZABLE, () -> true))).isTrue();
        assertThat(host(1).node(GROUP)).isEmpty();
        await(host(1).delete(GROUP));
    }

    private void create() {
        await(host(1).create(GROUP, VOTERS));
        liveness.awaitSilence();
    }

    private void restart(int host) {
        cluster.hostOf(id(host)).crash();
        cluster.hostOf(id(host)).start();
    }

    private <T> T await(CompletableFuture<T> future) {
        cluster.runUntil("an operation completes", 30, future::isDone);
        return future.join();
    }

    private RaftHost<Register.Result> host(int id) {
        return cluster.hostOf(id(id)).host();
    }

    private RaftNode<Register.Result> node(int host) {
        return host(host).node(GROUP).orElseThrow();
    }

    private static MemberId id(long value) {
        return MemberId.of(value);
    }
}
