package io.balsa.raft.testkit.simulation;

import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.machine.CheckedStateMachine;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.testkit.checker.CheckedSnapshotStore;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.PropertyChecker;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.history.History;
import io.balsa.raft.testkit.history.LinearizabilityChecker;
import io.balsa.raft.testkit.history.Register;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.history.Verdict;
import io.balsa.raft.testkit.property.ChangesAreMadeOnce;
import io.balsa.raft.testkit.property.CommittedStays;
import io.balsa.raft.testkit.property.DurabilityOfAcknowledgedWrites;
import io.balsa.raft.testkit.property.ElectionSafety;
import io.balsa.raft.testkit.property.EqualStates;
import io.balsa.raft.testkit.property.JointConsensus;
import io.balsa.raft.testkit.property.LeaderCompleteness;
import io.balsa.raft.testkit.property.LeadersAreVoters;
import io.balsa.raft.testkit.property.LocalReadsAreMonotonic;
import io.balsa.raft.testkit.property.LogMatching;
import io.balsa.raft.testkit.property.OneMembershipChangeAtATime;
import io.balsa.raft.testkit.property.OneVotePerTerm;
import io.balsa.raft.testkit.property.OnlyCurrentTermIsCommittedByCounting;
import io.balsa.raft.testkit.property.PersistentStateSurvivesCrash;
import io.balsa.raft.testkit.property.PromisesAreDurable;
import io.balsa.raft.testkit.property.ReadsSeeAcknowledgedWrites;
import io.balsa.raft.testkit.property.RemovedMembersStayRemoved;
import io.balsa.raft.testkit.property.SnapshotsAreCommitted;
import io.balsa.raft.testkit.property.StateIsMonotonic;
import io.balsa.raft.testkit.property.StateMachineSafety;
import io.balsa.raft.testkit.property.TransferTargetIsUpToDate;
import io.balsa.raft.testkit.world.Trace;

import java.io.IOException;
import java.util.List;

/// All safety properties of one group, and the history of its clients.
public final class CheckedGroup {
    private static final long CHECKER_STEPS_MAX = 200_000;

    private final Trace trace;
    private final Coverage coverage;
    private final GroupLogs groupLogs = new GroupLogs();
    private final History<Action, Result> history = new History<>();
    private final DurabilityOfAcknowledgedWrites durability =
            new DurabilityOfAcknowledgedWrites(groupLogs);
    private final ReadsSeeAcknowledgedWrites reads = new ReadsSeeAcknowledgedWrites();
    private final LocalReadsAreMonotonic localReads = new LocalReadsAreMonotonic(groupLogs);
    private final PropertyChecker checker;

    public CheckedGroup(Trace trace, Coverage coverage) {
        this.trace = trace;
        this.coverage = coverage;
        checker =
                new PropertyChecker(
                        groupLogs,
                        List.of(
                                new ElectionSafety(),
                                new OneVotePerTerm(),
                                new PromisesAreDurable(groupLogs),
                                new PersistentStateSurvivesCrash(groupLogs),
                                new LogMatching(groupLogs),
                                new OnlyCurrentTermIsCommittedByCounting(groupLogs),
                                new LeaderCompleteness(groupLogs),
                                new CommittedStays(groupLogs),
                                new JointConsensus(groupLogs),
                                new OneMembershipChangeAtATime(groupLogs),
                                new RemovedMembersStayRemoved(groupLogs),
                                new ChangesAreMadeOnce(groupLogs),
                                new LeadersAreVoters(groupLogs),
                                new TransferTargetIsUpToDate(groupLogs),
                                new StateMachineSafety(),
                                new EqualStates(),
                                new SnapshotsAreCommitted(groupLogs),
                                new StateIsMonotonic(),
                                durability,
                                reads,
                                localReads));
    }

    public PropertyChecker checker() {
        return checker;
    }

    public History<Action, Result> history() {
        return history;
    }

    public DurabilityOfAcknowledgedWrites durability() {
        return durability;
    }

    public ReadsSeeAcknowledgedWrites reads() {
        return reads;
    }

    LocalReadsAreMonotonic localReads() {
        return localReads;
    }

    /// Returns a setup whose member reports everything to the checker. Its stores must be freshly
    /// opened.
    ///
    /// @param registers the setup's state machine
    /// @param onTurn called in each iteration of the member's event loop
    public <R> RaftSetup<R> observe(
            RaftSetup<R> setup, RegisterStateMachine<R> registers, Runnable onTurn)
            throws IOException {
        var member = setup.member();
        var given = setup.environment();
        var snapshots = given.snapshots();
        var log = given.store();
        checker.onStarted(member, log.recovery(), SimulatedMember.entries(log), snapshots.latest());
        var environment =
                new RaftSetup.Environment(
                        given.runtime(),
                        new ObservedLogStore(new CheckedLogStore(log), member, checker, coverage),
                        new CheckedSnapshotStore(snapshots),
                        given.transport(),
                        given.random(),
                        new ObservedMember(member, checker, coverage, onTurn, registers::digest),
                        given.driver());
        return new RaftSetup<>(
                member,
                setup.group(),
                setup.timing(),
                setup.limits(),
                setup.nodeLimits(),
                setup.options(),
                setup.snapshots(),
                setup.bootstrap(),
                setup.versions(),
                environment,
                new CheckedStateMachine<>(
                        new ObservedStateMachine<>(
                                member,
                                StateMachineAdapter.of(registers),
                                registers::digest,
                                trace,
                                checker)));
    }

    /// Throws a [Violation] if the history is not linearizable.
    public void checkLinearizability() {
        var search = new LinearizabilityChecker<>(new Register(), CHECKER_STEPS_MAX);
        var operations = history.operations();
        coverage.add("operations checked", operations.size());
        coverage.add("operations left open", operations.stream().filter(it -> it.isOpen()).count());
        switch (search.check(operations)) {
            case Verdict.Linearizable unused -> {}
            case Verdict.Undecided unused -> coverage.count("histories too hard to check");
            case Verdict.NotLinearizable bad ->
                    throw new Violation("Linearizability", bad.toString());
        }
    }
}
