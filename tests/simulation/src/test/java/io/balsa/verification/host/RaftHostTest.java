package io.balsa.verification.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.host.HostSetup.HostOptions;
import io.balsa.raft.log.segment.SegmentCheck;
import io.balsa.raft.micrometer.HostMeters;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.testkit.history.Register;
import io.balsa.raft.testkit.simulation.FileCorruption;
import io.balsa.raft.testkit.simulation.RegisterMap;
import io.balsa.raft.testkit.simulation.Scenario;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.NetworkConditions;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.verification.host.FaultyRegisters.Fault;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The operations of hosts, in virtual time and without faults.
class RaftHostTest {
    private static final long MILLISECOND = 1_000_000;
    private static final GroupId GROUP = new GroupId(1);
    private static final Set<MemberId> VOTERS = Set.of(id(1), id(2), id(3));
    private static final int MEMORY_BYTES = 20_000;

    private final SimulatedHosts cluster =
            new SimulatedHosts(
                    calm(),
                    4,
                    new HostOptions(MEMORY_BYTES, Long.MAX_VALUE, 12, 2, true),
                    new SplittableRandom(1));
    private final HostClients clients = new HostClients(cluster, new SplittableRandom(2));
    private final HostLivenessCheck liveness = new HostLivenessCheck(cluster, clients);

    static Scenario calm() {
        var delay = new Delay(MILLISECOND / 10, MILLISECOND / 10);
        return new Scenario(
                3,
                new Timing(100 * MILLISECOND, 500 * MILLISECOND, 1_000 * MILLISECOND),
                Limits.DEFAULT,
                ProtocolOptions.DEFAULT,
                SnapshotOptions.DEFAULT.withTransfer(
                        SnapshotTransferLimits.DEFAULT.withTransfersMax(1)),
                NetworkConditions.perfect(delay),
                new ProcessingDelays(delay, delay),
                Map.of(),
                Map.of(),
                0,
                0,
                0,
                delay,
                0);
    }

    @Test
    void leadersSpreadOverTheHostsOfTheirGroups() {
        create(12);

        assertThat(leaders()).containsExactly(4, 4, 4, 0);
        assertThat(host(2).status().quiescent()).isEqualTo(12);
    }

    @Test
    void hostsWithAHigherPriorityTakeAllLeaders() {
        cluster.hostOf(id(1)).setPriority(50);
        create(6);

        assertThat(leaders()).containsExactly(0, 3, 3, 0);
    }

    @Test
    void aHostWithASlowLinkLeadsNothingUntilItIsFastAgain() {
        create(6);
        var others = List.of(id(1), id(3), id(4));

        others.forEach(other ->
                cluster.network().slowDown(id(2), other, Duration.ofMillis(120), Long.MAX_VALUE));
        cluster.run(6);
        assertThat(leaders()).containsExactly(3, 0, 3, 0);

        others.forEach(other -> cluster.network().speedUp(id(2), other));
        cluster.run(10);
        assertThat(leaders()).containsExactly(2, 2, 2, 0);
    }

    @Test
    void aDrainedHostLeadsNothingUntilItIsUndrained() {
        create(6);

        await(host(2).drain());
        liveness.awaitSilence();
        assertThat(leaders()).containsExactly(3, 0, 3, 0);

        host(2).undrain();
        liveness.awaitSilence();
        assertThat(leaders()).containsExactly(2, 2, 2, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aDrainPassesOverAStoppedReplicaButFailsForItsQuorum(int stopped) {
        create(1);
        await(host(stopped).stop(GROUP));

        assertFails(host(1).drain(), "is needed for the quorum of 1 groups, such as [1]");

        assertThat(host(1).status().leaders()).isZero();
        await(host(stopped).start(GROUP));
        await(host(1).drain());
    }

    @Test
    void ofTwoHostsThatAGroupNeedsOnlyOneIsDrained() {
        create(3);
        await(host(1).drain());

        assertFails(host(2).drain(), "is needed for the quorum of 3 groups");
    }

    @Test
    void aDrainDoesNotRelyOnAReplicaThatDoesNotApply() {
        create(1);
        stallApplying(3);
        writeAndWait(1);

        assertFails(host(2).drain(), "is needed for the quorum");
    }

    @Test
    void aLeaderThatDoesNotApplyHandsOverAndSaysSo() {
        create(1);
        var leader = (int) cluster.leaderOf(GROUP).orElseThrow().member().value();
        stallApplying(leader);

        writeAndWait(1 + leader % 3);

        assertThat(node(leader, GROUP).state().apply()).isEqualTo(RaftState.ApplyState.STALLED);
        assertThat(host(leader).status().notApplying()).isEqualTo(1);
        assertThat(cluster.leaderOf(GROUP).orElseThrow().member()).isNotEqualTo(id(leader));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveKeepsTheOldReplicaUnlessTheNewOneHasRestored(boolean hangs) {
        create(1);
        for (var i = 0; i < 20; i++) {
            await(node(1, GROUP).propose(put(1)));
        }
        cluster.hostOf(id(4))
                .setFault(
                        FaultyRegisters.Callback.RESTORE,
                        hangs ? Fault.NONE : Fault.THROWS_CHECKED);
        var moved = host(1).move(GROUP, id(3), id(4));
        while (hangs && host(4).node(GROUP).isEmpty()) {
            cluster.time().runUntil(cluster.time().now() + MILLISECOND / 20);
        }
        stallApplying(hangs ? 4 : 0);

        cluster.run(25);

        assertThat(cluster.membership(GROUP).voters()).isEqualTo(VOTERS);
        assertThat(moved.isDone()).isNotEqualTo(hangs);
        await(host(1).removeReplica(GROUP, id(4)));
        assertFails(moved, hangs ? "cancelled" : "has failed or does not respond");
        assertThat(host(3).node(GROUP)).isPresent();
    }

    @Test
    void aReplicaIsReplacedOnItsOwnHost() {
        create(1);

        await(host(1).removeReplica(GROUP, id(3)));
        await(host(1).addReplica(GROUP, id(3)));

        liveness.awaitSilence();
        assertThat(node(3, GROUP).state().member())
                .isNotEqualTo(id(3))
                .isIn(cluster.membership(GROUP).voters());
    }

    @Test
    void aRemovalDoesNotRelyOnAReplicaThatHasJustStopped() {
        create(1);
        var leader = (int) cluster.leaderOf(GROUP).orElseThrow().member().value();
        var stopped = 1 + leader % 3;
        await(node(leader, GROUP).propose(put(1)));
        await(host(stopped).stop(GROUP));

        assertThatThrownBy(() -> await(host(leader).removeReplica(GROUP, id(1 + stopped % 3))))
                .hasCauseInstanceOf(RaftException.ChangeRejected.class);
        await(node(leader, GROUP).propose(put(2)));
    }

    @Test
    void aReplicaThatDoesNotApplyCanAskForItsOwnRemoval() {
        create(1);
        stallApplying(3);
        writeAndWait(1);

        var _ = host(3).removeReplica(GROUP, id(3));

        cluster.runUntil("it is removed", 30, () -> !cluster.membership(GROUP).isVoter(id(3)));
    }

    @Test
    void theLogsOfAllGroupsStayWithinTheirBudget() {
        var small =
                new SimulatedHosts(
                        calm(),
                        3,
                        new HostOptions(1 << 20, 8_000, 12, 2, true),
                        new SplittableRandom(1));
        small.members().forEach(SimulatedHost::start);
        var host = small.hostOf(id(1)).host();
        for (var number = 1; number <= 12; number++) {
            var created = host.create(new GroupId(number), VOTERS);
            small.runUntil("a group exists", 30, created::isDone);
            for (var i = 0; i < 5; i++) {
                var written = created.join().propose(put(500));
                small.runUntil("a write completes", 30, written::isDone);
                written.join();
            }
        }
        small.run(3);

        assertThat(small.members())
                .allSatisfy(
                        each -> assertThat(each.host().status().logBytes()).isBetween(0L, 4_000L));
    }

    @Test
    void aListenerHearsOfEveryReplicaUntilItStops() {
        create(1);
        var seen = new HashMap<GroupId, RaftState>();
        host(2).listen(state -> seen.put(state.group(), state));

        await(host(1).create(new GroupId(2), VOTERS));
        await(host(2).stop(GROUP));
        cluster.run(3);

        assertThat(requireNonNull(seen.get(GROUP)).apply()).isEqualTo(RaftState.ApplyState.STOPPED);
        assertThat(requireNonNull(seen.get(new GroupId(2))).leader()).isNotNull();
    }

    /// @param host 0 for none
    private void stallApplying(int host) {
        if (host > 0) {
            cluster.hostOf(id(host))
                    .reach(process -> process.stall("apply", 1_000_000 * MILLISECOND));
        }
    }

    private void writeAndWait(int host) {
        await(node(host, GROUP).propose(put(1)));
        cluster.run(5);
    }

    @Test
    void aDrainFailsIfNoOtherHostCanLead() {
        create(0);
        await(host(1).create(GROUP, Set.of(id(1))));
        liveness.awaitSilence();

        assertThatThrownBy(() -> await(host(1).drain()))
                .hasCauseInstanceOf(RaftException.TimedOut.class);
    }

    @Test
    void aStoppedReplicaStaysStoppedUntilItIsStarted() {
        create(1);

        await(host(1).stop(GROUP));
        cluster.run(3);
        assertThat(await(clients.write(cluster.hostOf(id(2)), GROUP))).isTrue();
        assertThat(host(1).node(GROUP)).isEmpty();
        assertThat(host(1).groups()).containsExactly(GROUP);

        await(host(1).start(GROUP));
        liveness.awaitSilence();
    }

    @Test
    void theOthersNoticeWhenAQuiescentLeaderIsClosed() {
        create(1);

        ((Node<?>) node(1, GROUP)).close();

        cluster.runUntil("there is a new leader", 5, () -> cluster.leaderOf(GROUP).isPresent());
    }

    @Test
    void neitherMessagesNorARestartBringADeletedReplicaBack() {
        create(1);

        await(host(3).delete(GROUP));
        cluster.hostOf(id(3)).crash();
        cluster.hostOf(id(3)).start();
        assertThat(await(clients.write(cluster.hostOf(id(1)), GROUP))).isTrue();
        cluster.run(3);

        assertThat(host(3).groups()).isEmpty();
        assertThatThrownBy(() -> await(host(3).create(GROUP, VOTERS)))
                .hasMessageContaining("was deleted");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aDeletionThatACrashInterruptsHappensEntirelyOrNotAtAll(int diskOperations) {
        create(1);
        var third = cluster.hostOf(id(3));

        third.machine().disk().losePowerAfter(diskOperations, third::crash);
        var _ = host(3).delete(GROUP);
        cluster.run(1);
        third.crash();
        third.machine().disk().cancelPowerFailure();
        third.start();
        cluster.run(3);

        // The checker verifies the log of a replica that starts.
        assertThat(third.state(GROUP).map(RaftState::member).orElse(id(3))).isEqualTo(id(3));
        assertThat(host(3).status().stopped()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void aGroupOfOneCanBeCreatedAgainWhereverThePowerHasFailed(int diskOperations) {
        create(0);
        var first = cluster.hostOf(id(1));
        first.machine().disk().losePowerAfter(diskOperations, first::crash);
        var _ = host(1).create(GROUP, Set.of(id(1)));
        cluster.run(1);
        first.crash();
        first.machine().disk().cancelPowerFailure();
        first.start();
        cluster.run(1);

        await(host(1).create(GROUP, Set.of(id(1))));
        cluster.run(3);

        assertThat(node(1, GROUP).state().isLeader()).isTrue();
    }

    @Test
    void aReplicaMovesWhenItsOwnHostAsks() {
        create(1);

        await(host(1).move(GROUP, id(1), id(4)));
        liveness.awaitSilence();

        assertThat(cluster.membership(GROUP).members()).containsExactly(id(2), id(3), id(4));
        assertThat(host(1).groups()).isEmpty();
        await(host(2).move(GROUP, id(1), id(4)));
    }

    @Test
    void anImmediateChangeDoesNotTakeQuiescentFollowersForUnresponsive() {
        create(1);
        var change = new MembershipChange.RemoveVoters(new TreeSet<>(Set.of(id(3))), true);

        await(node(1, GROUP).membership().change(new MembershipChange.Immediate(change)));
    }

    @Test
    void aRestartedFollowerCausesNoElections() {
        create(1);
        var elections = cluster.coverage().of("elections won");

        ((Node<?>) node(3, GROUP)).close();
        await(host(3).start(GROUP));
        liveness.awaitSilence();

        assertThat(cluster.coverage().of("elections won")).isEqualTo(elections);
    }

    @Test
    void groupsTakeTurnsToSendSnapshotsToAHostThatWasDown() {
        create(6);
        cluster.hostOf(id(3)).crash();
        cluster.run(5);
        for (var round = 0; round < 20; round++) {
            cluster.groups().forEach(group -> await(clients.write(cluster.hostOf(id(1)), group)));
        }

        cluster.hostOf(id(3)).start();
        liveness.awaitSilence();

        assertThat(cluster.coverage().of("snapshots installed")).isEqualTo(6);
    }

    @Test
    void aGroupThatExhaustsTheMemoryBudgetDoesNotStarveAnother() {
        create(2);
        var command = new RegisterMap().command("key", new Register.Action.Put("v".repeat(1_000)));

        var flood = Stream.generate(() -> node(1, GROUP).propose(command)).limit(100).toList();
        var other = clients.write(cluster.hostOf(id(1)), new GroupId(2));

        assertThat(host(1).status().memoryBytes()).isLessThan(2 * MEMORY_BYTES);
        assertThatThrownBy(() -> await(flood.getLast())).hasMessageContaining("memoryBytesMax");
        assertThat(await(other)).isTrue();
        assertThat(await(flood.getFirst())).isNotNull();
        liveness.awaitSilence();
        assertThat(host(1).status().memoryBytes()).isEqualTo(indexBytes(1));
    }

    @Test
    void commandsThatWaitForTheLeaderCountTowardsTheMemoryBudget() {
        create(1);
        var command = new RegisterMap().command("key", new Register.Action.Put("v".repeat(15_000)));
        requireNonNull(cluster.hostOf(id(1)).process()).pause();

        for (var i = 0; i < 2; i++) {
            var _ = node(2, GROUP).propose(command);
            cluster.step();
        }

        assertThat(host(2).status().memoryBytes()).isGreaterThan(MEMORY_BYTES);
        requireNonNull(cluster.hostOf(id(1)).process()).resume();
        liveness.awaitSilence();
        assertThat(host(2).status().memoryBytes()).isEqualTo(indexBytes(2));
    }

    @Test
    void theGroupsOfABusyHostNeedFewerMessagesPerWrite() {
        assertThat(messagesUnderLoad(true)).isLessThan(messagesUnderLoad(false) * 3 / 4);
    }

    /// Each of 40 groups gets a write every 5 ms, on hosts whose lanes wait 2 ms for a thread.
    private static long messagesUnderLoad(boolean lingers) {
        var hosts =
                new SimulatedHosts(
                        calm(),
                        3,
                        new HostOptions(256 << 20, Long.MAX_VALUE, 100, 64, false),
                        new SplittableRandom(1));
        var delay = new Delay(2 * MILLISECOND, MILLISECOND / 10);
        for (var host : hosts.members()) {
            host.machine().setProcessingDelays(new ProcessingDelays(delay, delay));
            host.setLinger(nanos -> lingers ? nanos : 0);
            host.start();
        }
        var first = hosts.hostOf(id(1)).host();
        var nodes =
                LongStream.rangeClosed(1, 40)
                        .mapToObj(number -> first.create(new GroupId(number), VOTERS))
                        .toList();
        hosts.run(5);
        var before = hosts.messagesOfMembers();
        var writes = new ArrayList<CompletableFuture<?>>();
        for (var round = 0; round < 30; round++) {
            nodes.forEach(node -> writes.add(node.resultNow().propose(put(1))));
            hosts.time().runUntil(hosts.time().now() + 5 * MILLISECOND);
        }
        hosts.step();
        assertThat(writes).allMatch(write -> write.isDone() && !write.isCompletedExceptionally());
        return hosts.messagesOfMembers() - before;
    }

    @Test
    void aSaturatedHostAnnouncesTheLastCommitWithQuiescence() {
        create(12);
        cluster.members().forEach(host -> host.setLinger(_ -> 50 * MILLISECOND));
        var leader = cluster.leaderOf(GROUP).orElseThrow();
        var node = cluster.hostOf(leader.member()).host().node(GROUP).orElseThrow();
        var before = cluster.messagesOfMembers();

        var written = node.propose(put(1));
        runMillis(150); // More than a heartbeat interval.

        assertThat(written).isCompleted();
        assertThat(cluster.messagesOfMembers() - before).as("entries and responses").isEqualTo(4);
        runMillis(50);
        assertThat(cluster.states(GROUP)).allMatch(it -> it.appliedIndex() > leader.commitIndex());
        runMillis(1_000);
        assertThat(cluster.messagesOfMembers() - before).as("with two Quiesce").isEqualTo(6);
    }

    /// The next read of the log would close its file, for all groups.
    @Test
    void aCallbackLeavesNoInterruptStatusOnTheApplyThread() {
        create(1);

        await(node(1, GROUP).propose(put(1)).thenRun(Thread.currentThread()::interrupt));

        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void anIdleHostDelaysNoCommit() {
        create(12);
        var leader = cluster.leaderOf(GROUP).orElseThrow();
        var busy = cluster.coverage().of("iterations on a busy host");

        var _ = clients.write(cluster.hostOf(leader.member()), GROUP);
        runMillis(5);

        assertThat(cluster.states(GROUP)).allMatch(it -> it.appliedIndex() > leader.commitIndex());
        assertThat(cluster.coverage().of("iterations on a busy host")).isEqualTo(busy);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aSingleWriteDoesNotLingerOnABusyHost(int voters) {
        create(0);
        await(host(1).create(GROUP, new TreeSet<>(cluster.ids().subList(0, voters))));
        liveness.awaitSilence();
        cluster.members().forEach(host -> host.setLinger(_ -> 50 * MILLISECOND));

        for (var host = 1; host <= voters; host++) {
            var written = node(host, GROUP).propose(put(1));
            runMillis(10);
            assertThat(written).isCompleted();
        }
    }

    @Test
    void aSoleReplicaWithACorruptSnapshotKeepsItsData() throws IOException {
        create(0);
        await(host(1).create(GROUP, Set.of(id(1))));
        writeUntilPurged();
        var sole = cluster.hostOf(id(1));
        var disk = sole.machine().disk();
        var snapshot = "snapshots/1/" + disk.directory("snapshots/1").list().getFirst();

        disk.flipBit(snapshot, 200);
        sole.crash();
        sole.start();
        cluster.run(3);
        assertThat(host(1).status().stopped()).isOne();

        disk.flipBit(snapshot, 200);
        await(host(1).start(GROUP));
        liveness.awaitSilence();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSoleReplicaThatMayHaveLostARecordWaitsForTheOperator(boolean isPurged)
            throws IOException {
        create(0);
        await(host(1).create(GROUP, Set.of(id(1))));
        await(node(1, GROUP).propose(put(1)));
        if (isPurged) {
            writeUntilPurged();
        }
        var other = new GroupId(2);
        await(host(1).create(other, VOTERS));
        for (var i = 0; i < 3; i++) {
            await(node(1, other).propose(put(1)));
        }
        var sole = cluster.hostOf(id(1));
        var log = sole.machine().disk().directory("log");
        sole.crash();
        sole.machine().disk().powerOn();
        var last = SegmentCheck.files(log).getLast();
        sole.machine().disk().flipBit("log/" + last, 8 * byteOfLastRecord(log, last));
        cluster.onCorrupted(id(1));

        sole.start();
        cluster.run(5);

        assertThat(host(1).status().failures()).containsOnlyKeys(GROUP);
        assertThat(node(1, other).state().logTrust()).isEqualTo(LogTrust.PROVEN);

        await(await(host(1).start(GROUP)).membership().vouchForThisMember());
        await(node(1, GROUP).propose(put(2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCorruptSnapshotIsRepairedFromTheOtherReplicas(int host) {
        create(1);
        writeUntilPurged();

        cluster.hostOf(id(host)).corrupt("snapshots/1", FileCorruption.LOST_WRITE);
        cluster.hostOf(id(host)).start();
        liveness.awaitSilence();

        assertThat(cluster.coverage().of("corrupt logs replaced")).isOne();
    }

    private static long byteOfLastRecord(Disk disk, String name) throws IOException {
        try (var file = disk.open(name)) {
            var content = ByteBuffer.allocate((int) file.size());
            file.read(0, content);
            return IntStream.range(0, content.capacity())
                            .filter(at -> content.get(at) != 0)
                            .max()
                            .orElseThrow()
                    - 64L;
        }
    }

    private void writeUntilPurged() {
        for (var i = 0; i < 10; i++) {
            await(node(1, GROUP).propose(put(1)));
        }
    }

    @Test
    void groupsThatCannotElectALeaderDoNotSuspendBalancing() {
        cluster.hostOf(id(2)).setPriority(50);
        create(12);
        for (var number = 2; number <= 12; number++) {
            var group = new GroupId(number);
            await(host(1).stop(group));
            await(host(3).stop(group));
            var _ = clients.write(cluster.hostOf(id(2)), group);
        }
        cluster.run(20);

        var leader = cluster.leaderOf(GROUP).orElseThrow().member();
        await(node((int) leader.value(), GROUP).membership().transferLeadership(id(2)));
        cluster.run(3);
        assertThat(host(2).status().leaders()).isZero();

        cluster.groups().forEach(group -> await(host(1).start(group)));
        cluster.groups().forEach(group -> await(host(3).start(group)));
        liveness.awaitSilence();
    }

    @Test
    void leadersStayWhileCreationsWait() {
        create(0);
        for (var number = 1; number <= 4; number++) {
            var _ = host(1).create(new GroupId(number), VOTERS);
        }
        cluster.hostOf(id(4)).crash();
        cluster.network().resetConnectionsOf(id(4));
        var slow =
                LongStream.rangeClosed(5, 12)
                        .mapToObj(
                                number -> host(1).create(new GroupId(number), Set.of(id(1), id(4))))
                        .toList();

        runMillis(1_200);
        assertThat(slow.getLast()).isNotDone();
        assertThat(host(1).status().leaders()).isEqualTo(4);

        cluster.runUntil("leaders are balanced", 5, () -> host(1).status().leaders() == 2);
    }

    @Test
    void queuedMessagesAreLimitedByTheMemoryBudget() {
        create(1);
        cluster.hostOf(id(3)).reach(process -> process.stall("groups", 200 * MILLISECOND));

        for (var i = 0; i < 10; i++) {
            var written = node(1, GROUP).propose(put(6_000));
            runMillis(10);
            assertThat(written).isCompleted();
        }

        assertThat(host(3).status().memoryBytes()).isBetween(20_000L, 30_000L);
        liveness.awaitSilence();
        assertThat(host(3).status().memoryBytes()).isZero();
    }

    @Test
    void rejectsWhatIsNotPossibleAndSaysWhy() {
        create(12);

        assertFails(host(1).create(new GroupId(13), VOTERS), "groupsMax");
        assertFails(host(4).create(GROUP, VOTERS), "on one of its hosts");
        assertFails(host(4).create(GROUP, Set.of(id(4), id(5))), "addHost");
        assertFails(host(4).start(GROUP), "create it first");
        assertFails(host(4).move(GROUP, id(1), id(4)), "call a host that does");
        assertFails(host(1).move(GROUP, id(1), id(2)), "the voters are");
        var closed = host(4);
        closed.close();
        assertFails(closed.move(GROUP, id(1), id(4)), "has stopped");
        assertFails(closed.create(GROUP, Set.of(id(4))), "has stopped");
    }

    @Test
    void metersSumUpAllGroups() {
        create(6);
        var registry = new SimpleMeterRegistry();
        new HostMeters(host(2), Tags.empty()).bindTo(registry);

        assertThat(registry.get("raft.host.groups").gauge().value()).isEqualTo(6);
        assertThat(registry.get("raft.host.leaders").gauge().value()).isEqualTo(2);
        assertThat(registry.get("raft.host.elections.won").functionCounter().count()).isEqualTo(2);
    }

    private static ByteBuffer put(int bytes) {
        return new RegisterMap().command("key", new Register.Action.Put("v".repeat(bytes)));
    }

    /// The memory for the entries in the logs of a host.
    private long indexBytes(int host) {
        return host(host).groups().stream()
                .map(group -> node(host, group).state().log())
                .mapToLong(log -> 48 * (log.last().index() - log.purged().index()))
                .sum();
    }

    private void runMillis(long millis) {
        cluster.time().runUntil(cluster.time().now() + millis * MILLISECOND);
    }

    private void assertFails(CompletableFuture<?> operation, String reason) {
        assertThatThrownBy(() -> await(operation)).hasMessageContaining(reason);
    }

    /// Starts the hosts, and creates groups on the first.
    private void create(int groups) {
        cluster.members().forEach(SimulatedHost::start);
        for (var number = 1; number <= groups; number++) {
            await(host(1).create(new GroupId(number), VOTERS));
        }
        liveness.awaitSilence();
    }

    private <T> T await(CompletableFuture<T> future) {
        cluster.runUntil("an operation completes", 30, future::isDone);
        return future.join();
    }

    private List<Integer> leaders() {
        return cluster.members().stream().map(each -> each.host().status().leaders()).toList();
    }

    private RaftHost<Register.Result> host(int id) {
        return cluster.hostOf(id(id)).host();
    }

    private RaftNode<Register.Result> node(int host, GroupId group) {
        return host(host).node(group).orElseThrow();
    }

    private static MemberId id(long value) {
        return MemberId.of(value);
    }
}
