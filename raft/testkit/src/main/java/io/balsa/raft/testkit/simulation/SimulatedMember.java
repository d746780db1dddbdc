package io.balsa.raft.testkit.simulation;

import io.balsa.raft.RaftState;
import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.machine.CheckedStateMachine;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.space.SharedDisk;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.testkit.checker.CheckedSnapshotStore;
import io.balsa.raft.testkit.checker.MembershipHistory;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.world.InjectedReadError;
import io.balsa.raft.testkit.world.ReadFaults;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedRuntime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/// One member of a simulated group, through all its restarts.
final class SimulatedMember<R> implements FaultTarget {
    private static final MemberId BOOTSTRAPPER = MemberId.of(1);

    /// In the first frame of a log's first file, after its header.
    private static final long FRAME_BIT = 8 * 530;

    private final SimulatedGroup<R> group;
    private final MemberId id;
    private final SimulatedMachine machine;
    private final MemberSetup<R> memberSetup;
    private final SplittableRandom random;

    /// Whether it bootstraps the group, as one of its initial voters.
    private final boolean bootstraps;

    private @Nullable Incarnation<R> incarnation;
    private boolean isDecommissioned;
    private boolean hasBadReads;

    /// The time from a start to the next crash.
    record Incarnation<R>(
            SimulatedRuntime process, Node<R> node, RegisterStateMachine<R> registers) {
        boolean keepsFiles() {
            return StateMachineAdapter.of(registers).files() != null;
        }
    }

    /// The stores on its disk.
    private record Stores(LogStore log, SnapshotStore snapshots) {}

    SimulatedMember(
            SimulatedGroup<R> group,
            MemberId id,
            SimulatedMachine machine,
            MemberSetup<R> memberSetup,
            SplittableRandom random) {
        this.group = group;
        this.id = id;
        this.machine = machine;
        this.memberSetup = memberSetup;
        this.random = random;
        bootstraps = id.equals(BOOTSTRAPPER) || random.nextBoolean();
    }

    @Override
    public MemberId id() {
        return id;
    }

    @Override
    public SimulatedMachine machine() {
        return machine;
    }

    @Override
    public @Nullable SimulatedRuntime process() {
        return incarnation == null ? null : incarnation.process();
    }

    boolean isUp() {
        return incarnation != null;
    }

    RaftState state() {
        return running().node().state();
    }

    long digest() {
        return running().registers().digest();
    }

    /// The memberships in its log.
    MembershipHistory memberships() {
        return group.checker().groupLogs().of(id).memberships();
    }

    private Incarnation<R> running() {
        if (incarnation == null) {
            throw new IllegalStateException(id + " is down");
        }
        return incarnation;
    }

    /// Delivers a request to the member: now, after its pause, or never. Returns false if it is
    /// down.
    boolean reach(BiConsumer<SimulatedRuntime, Incarnation<R>> request) {
        var present = incarnation;
        if (present == null) {
            return false;
        }
        present.process().reach(() -> request.accept(present.process(), present));
        return true;
    }

    @Override
    public void start() {
        if (incarnation != null || isDecommissioned) {
            return;
        }
        narrate("starts");
        var process = machine.boot();
        var stores = open();
        var registers = stores == null ? null : openStateMachine();
        if (stores == null || registers == null) {
            narrate("cannot start because of its disk");
            process.crash();
            return;
        }
        var observer =
                new ObservedMember(
                        id, group.checker(), group.coverage(), this::onTurn, registers::digest);
        var world =
                new RaftSetup.Environment(
                        process,
                        new ObservedLogStore(
                                new CheckedLogStore(stores.log()),
                                id,
                                group.checker(),
                                group.coverage()),
                        new CheckedSnapshotStore(stores.snapshots()),
                        group.network().transport(id, process),
                        random.split(),
                        observer);
        var node = begin(world, registers);
        if (node == null) {
            narrate("cannot start because of its disk");
            process.crash();
            return;
        }
        incarnation = new Incarnation<>(process, node, registers);
        var unused =
                node.termination().whenComplete((ignored, reason) -> onTerminated(process, reason));
    }

    /// Null if the disk is full or cannot be read.
    private @Nullable RegisterStateMachine<R> openStateMachine() {
        try {
            return memberSetup.systemUnderTest().machines().open(machine.disk().directory("state"));
        } catch (IOException failure) {
            if (hasBadReads || failure instanceof DiskFullException) {
                return null;
            }
            throw new Violation("NothingWrittenIsLost", id + " cannot open its state: " + failure);
        }
    }

    /// Null if the disk has no space to finish what a crash interrupted, or cannot be read.
    private @Nullable Node<R> begin(
            RaftSetup.Environment world, RegisterStateMachine<R> registers) {
        var initialMembership = bootstraps ? group.initialMembership() : null;
        var observed =
                new CheckedStateMachine<>(
                        new ObservedStateMachine<>(
                                id,
                                StateMachineAdapter.of(registers),
                                registers::digest,
                                group.trace(),
                                group.checker()));
        var disk = new SharedDisk(machine.disk().directory("space"), SystemUnderTest.SEGMENT_BYTES);
        var setup = memberSetup.setup(id, initialMembership, world, observed).withDisk(disk);
        try {
            return Node.start(setup);
        } catch (UncheckedIOException failure) {
            if (failure.getCause() instanceof DiskFullException
                    || failure.getCause() instanceof InjectedReadError) {
                return null;
            }
            throw failure;
        }
    }

    /// Null if the disk has no space for a new log, or cannot be read.
    private @Nullable Stores open() {
        try {
            var stores = openStores();
            var log = stores.log();
            group.checker()
                    .onStarted(id, log.recovery(), entries(log), stores.snapshots().latest());
            return stores;
        } catch (DiskFullException full) {
            return null;
        } catch (IOException failure) {
            if (hasBadReads) {
                return null;
            }
            throw new Violation("NothingWrittenIsLost", id + " cannot open its log: " + failure);
        }
    }

    private Stores openStores() throws IOException {
        var snapshots = DiskSnapshots.open(machine.disk());
        return new Stores(memberSetup.systemUnderTest().stores().open(machine.disk()), snapshots);
    }

    static List<Entry> entries(LogStore store) throws IOException {
        var log = store.recovery().log();
        return log.isEmpty()
                ? List.of()
                : store.read(log.firstIndex(), log.lastIndex(), Long.MAX_VALUE);
    }

    @Override
    public void startAndFail(int operations) {
        if (incarnation != null || isDecommissioned) {
            return;
        }
        narrate("fails while it starts");
        var process = machine.boot();
        machine.disk().losePowerAfter(operations);
        try {
            openStores();
        } catch (DiskFullException full) {
            narrate("cannot start because of its disk");
        } catch (IOException failure) {
            if (machine.disk().hasPower() && !hasBadReads) {
                throw new Violation(
                        "NothingWrittenIsLost", id + " cannot open its log: " + failure);
            }
        }
        process.crash();
    }

    @Override
    public void crash() {
        if (incarnation != null) {
            narrate("crashes");
            var process = incarnation.process();
            incarnation = null;
            process.crash();
        }
    }

    /// Crashes the member. At its next start it finds an empty disk, or a new log in place of a
    /// corrupt one.
    @Override
    public void loseDisk() {
        crash();
        if (random.nextBoolean() && replacesCorruptLog()) {
            return;
        }
        wipeDisk();
    }

    private void wipeDisk() {
        narrate("loses its disk");
        machine.disk().wipe();
        group.checker().onDiskLost(id);
    }

    /// Crashes the member. At its next start it finds a new log in place of a corrupt one. Returns
    /// whether it knows the last entry of the corrupt one.
    boolean loseLog() {
        crash();
        return replacesCorruptLog()
                && !Ballot.UNKNOWN.equals(group.checker().groupLogs().of(id).ballotOnDisk().lost());
    }

    /// Returns false if no log was corrupted, or there is no space for a new one.
    private boolean replacesCorruptLog() {
        var disk = machine.disk();
        disk.powerOn();
        try {
            var first = disk.list().stream().filter(name -> name.endsWith(".log")).findFirst();
            if (first.isEmpty()) {
                return false;
            }
            disk.flipBit(first.get(), FRAME_BIT);
            var segments = new SegmentFiles(disk, SystemUnderTest.SEGMENT_BYTES);
            var stores = MemberStores.open(segments, disk, true);
            stores.close();
            if (!stores.log().recovery().ballot().unproven()) {
                return false; // The log did not need that byte any more.
            }
            narrate("replaces its corrupt log");
            group.checker().onLogReplaced(id, stores.log().recovery().ballot());
            return true;
        } catch (IOException full) {
            return false;
        }
    }

    /// Crashes the member, corrupts one of its files, and restarts it with the repairs of a real
    /// start. Unless it replaces its log, it must still find everything that it had written.
    void restartCorrupted(FileCorruption corruption, SplittableRandom places) {
        if (incarnation == null || hasBadReads) {
            return;
        }
        crash();
        var disk = machine.disk();
        disk.powerOn();
        try {
            var file = corruption.inflict(disk, places);
            if (file != null) {
                narrate(
                        "has %s in a %s file"
                                .formatted(corruption, file.substring(file.indexOf('.') + 1)));
                repair();
            }
        } catch (DiskFullException e) {
            wipeDisk();
        } catch (IOException failure) {
            throw new Violation(
                    "CorruptionIsRepaired", id + " cannot repair its files: " + failure);
        }
        start();
    }

    private void repair() throws IOException {
        var segments = new SegmentFiles(machine.disk(), SystemUnderTest.SEGMENT_BYTES);
        try (var stores = MemberStores.open(segments, machine.disk(), true)) {
            var ballot = stores.log().recovery().ballot();
            if (ballot.unproven()) {
                narrate("replaces its log after random corruption");
                group.checker().onLogReplaced(id, ballot);
            }
        }
    }

    /// Whether a leader has sent the member everything that it may have lost.
    boolean isProven() {
        return !group.checker().groupLogs().of(id).ballotOnDisk().unproven();
    }

    /// Stops the member permanently.
    void decommission() {
        crash();
        isDecommissioned = true;
        narrate("is stopped permanently");
        group.coverage().add("torn writes", machine.disk().tornWrites());
    }

    @Override
    public void failReads(double share) {
        hasBadReads = share > 0;
        machine.disk().setReadFaults(new ReadFaults(share, 0));
    }

    /// Lets a state machine with files request a snapshot, as if it could not repair a file.
    void fetchSnapshot() {
        if (incarnation != null && incarnation.keepsFiles()) {
            reach((unused, present) -> {
                narrate("requests a snapshot");
                present.node().trigger().fetchSnapshot();
            });
        }
    }

    private void onTurn() {
        if (incarnation != null) {
            group.checker().onState(incarnation.node().state());
            checkNotDiverged(incarnation.node());
        }
    }

    /// A member that reports diverged data must be right.
    private void checkNotDiverged(Node<R> node) {
        var others = node.divergedFrom();
        if (!others.isEmpty()) {
            var what = id + " says that it has diverged from " + others;
            group.checker().fail(new Violation("NoDivergence", what));
        }
    }

    private void onTerminated(SimulatedRuntime process, @Nullable Throwable reason) {
        if (!process.isAlive()) {
            return;
        }
        var cause = reason instanceof CompletionException ? reason.getCause() : reason;
        if (isBadRead(cause) || isDiskFaultOfStateMachine(cause)) {
            narrate("stops because of its disk");
            crash();
        } else {
            group.checker().fail(new Violation("NoUnexpectedStop", id + " stopped: " + reason));
        }
    }

    /// The disk may work again by the time that the member has stopped.
    private boolean isBadRead(@Nullable Throwable cause) {
        return cause instanceof InjectedReadError || (hasBadReads && cause instanceof IOException);
    }

    /// Unlike the log, a state machine cannot wait for a faulty disk.
    private boolean isDiskFaultOfStateMachine(@Nullable Throwable reason) {
        if (!running().keepsFiles() || !(reason instanceof RuntimeException)) {
            return false;
        }
        for (var cause = reason.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof DiskFullException || isBadRead(cause)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void narrate(String what) {
        group.coverage().count("members: " + what);
        group.note(SimulatedGroup.fingerprint(id, what), id + " " + what);
    }

    @Override
    public String toString() {
        return "member " + id;
    }
}
