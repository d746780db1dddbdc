package io.balsa.verification.host;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.host.HostSetup;
import io.balsa.raft.host.HostSetup.HostDisk;
import io.balsa.raft.host.ReplicaDriver;
import io.balsa.raft.host.RunningHost;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.FileCorruption;
import io.balsa.raft.testkit.world.InjectedReadError;
import io.balsa.raft.testkit.world.ReadFaults;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.verification.host.FaultyRegisters.Fault;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/// One host, through all its restarts.
final class SimulatedHost implements FaultTarget {
    private static final int SEGMENT_BYTES = 16 << 10;

    /// Each group gets few writes, and should still need snapshots.
    private static final SnapshotPolicy SNAPSHOTS = SnapshotPolicy.everyEntries(8);

    private final SimulatedHosts cluster;
    private final MemberId id;
    private final SimulatedMachine machine;
    private final SplittableRandom random;
    private ProtocolOptions options;
    private @Nullable Incarnation incarnation;
    private boolean hasBadReads;
    private final Map<FaultyRegisters.Callback, Fault> faults =
            new EnumMap<>(FaultyRegisters.Callback.class);
    private LongUnaryOperator linger = LongUnaryOperator.identity();

    SimulatedHost(
            SimulatedHosts cluster,
            MemberId id,
            SimulatedMachine machine,
            SplittableRandom random) {
        this.cluster = cluster;
        this.id = id;
        this.machine = machine;
        this.random = random;
        options = cluster.scenario().options().withRetention(random.nextInt(4), Long.MAX_VALUE);
    }

    @Override
    public MemberId id() {
        return id;
    }

    @Override
    public SimulatedMachine machine() {
        return machine;
    }

    /// Takes effect at the next start.
    void setPriority(int priority) {
        options = options.withPriority(priority);
    }

    /// From now on, `callback` does this in every group.
    void setFault(FaultyRegisters.Callback callback, Fault fault) {
        faults.put(callback, fault);
    }

    void clearFaults() {
        faults.clear();
    }

    /// Replaces the linger that the host derives from its load.
    void setLinger(LongUnaryOperator linger) {
        this.linger = linger;
    }

    private long lingerNanos(long measured) {
        var nanos = linger.applyAsLong(measured);
        if (nanos > 0) {
            cluster.coverage().count("iterations on a busy host");
        }
        return nanos;
    }

    boolean isUp() {
        return incarnation != null;
    }

    RaftHost<Result> host() {
        return requireNonNull(incarnation, "the host is down").host();
    }

    /// The state of its running replica of `group`; empty if there is none.
    Optional<RaftState> state(GroupId group) {
        return isUp() ? host().node(group).map(RaftNode::state) : Optional.empty();
    }

    /// Delivers a request: now, after a pause, or never.
    void reach(Consumer<Incarnation> request) {
        var present = incarnation;
        if (present != null) {
            present.process.reach(() -> request.accept(present));
        }
    }

    @Override
    public void start() {
        if (incarnation == null) {
            cluster.note("host starts");
            incarnation = open(machine.boot());
        }
    }

    @Override
    public void startAndFail(int operations) {
        if (incarnation == null) {
            var process = machine.boot();
            machine.disk().losePowerAfter(operations);
            open(process);
            process.crash();
        }
    }

    private @Nullable Incarnation open(SimulatedRuntime process) {
        try {
            return new Incarnation(process);
        } catch (IOException failure) {
            if (!isExpected(failure)) {
                throw new Violation("NothingWrittenIsLost", id + " cannot start: " + failure);
            }
            process.crash();
            return null;
        }
    }

    /// The disk may work again by the time that a blocked lane sees its error.
    private boolean isExpected(Throwable failure) {
        return hasBadReads
                || !machine.disk().hasPower()
                || failure instanceof InjectedReadError
                || failure instanceof DiskFullException;
    }

    @Override
    public void crash() {
        var present = incarnation;
        if (present != null) {
            cluster.note("host crashes");
            incarnation = null;
            present.process.crash();
        }
    }

    @Override
    public void loseDisk() {
        crash();
        machine.disk().wipe();
        cluster.onDiskLost(id);
    }

    /// Closes the host gracefully, and ends its process.
    void close() {
        if (incarnation != null) {
            incarnation.host.close();
            cluster.note("host closes");
            crash();
        }
    }

    /// Crashes the host, and corrupts a file in `directory`. Its next start has to repair that.
    void corrupt(String directory, FileCorruption corruption) {
        crash();
        failReads(0);
        machine.disk().cancelPowerFailure();
        machine.disk().powerOn();
        try {
            if (corruption.inflict(machine.disk().directory(directory), random) != null) {
                cluster.note(corruption + " in " + directory.replaceAll("/.*", ""));
                cluster.onCorrupted(id);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable SimulatedRuntime process() {
        return incarnation == null ? null : incarnation.process;
    }

    @Override
    public void failReads(double share) {
        hasBadReads = share > 0;
        machine.disk().setReadFaults(new ReadFaults(share, 0));
    }

    @Override
    public void narrate(String what) {
        cluster.note("host " + what);
    }

    @Override
    public String toString() {
        return "host " + id;
    }

    /// The time from a start to the next crash.
    final class Incarnation implements StateMachines<Result>, HostDisk {
        private final SimulatedRuntime process;
        private final Map<GroupId, FaultyRegisters> registers = new HashMap<>();
        private final Set<RaftNode<Result>> watched = new HashSet<>();
        private final Set<GroupId> opened = new HashSet<>();
        private final RaftHost<Result> host;
        private boolean isOpen;

        Incarnation(SimulatedRuntime process) throws IOException {
            this.process = process;
            var scenario = cluster.scenario();
            var settings =
                    new HostSetup.GroupSettings(
                            scenario.timing(),
                            scenario.limits(),
                            NodeLimits.DEFAULT,
                            options,
                            new SnapshotOptions(
                                    SNAPSHOTS,
                                    scenario.snapshots().merges(),
                                    scenario.snapshots().transfer()));
            var environment =
                    new HostSetup.Environment(
                            process,
                            this,
                            SEGMENT_BYTES,
                            cluster.network().transport(id, process),
                            random.split(),
                            new OpenResources());
            host =
                    RunningHost.open(
                            new HostSetup<>(
                                    id,
                                    cluster.addresses(),
                                    cluster.options(),
                                    settings,
                                    environment,
                                    this,
                                    this::configure));
            isOpen = true;
            host.listen(_ -> misbehave(FaultyRegisters.Callback.LISTENER));
            var _ =
                    host.termination()
                            .whenComplete((_, reason) -> {
                                if (process.isAlive() && reason != null) {
                                    onFailure("host " + id, reason);
                                    crash();
                                }
                            });
        }

        RaftHost<Result> host() {
            return host;
        }

        void stall(String lane, long nanos) {
            process.stall(lane, nanos);
        }

        boolean isAlive() {
            return process.isAlive();
        }

        FaultyRegisters registers(GroupId group) {
            return requireNonNull(registers.get(group));
        }

        @Override
        public StateMachine<Result> open(GroupId group) {
            misbehave(FaultyRegisters.Callback.OPEN);
            registers.put(group, new FaultyRegisters(this::misbehave));
            return registers(group);
        }

        private RaftSetup<Result> configure(RaftSetup<Result> setup) throws IOException {
            var group = setup.group();
            if (!cluster.isChecked(group)) {
                return setup;
            }
            cluster.onReplicaStarts(group, setup.member(), setup.environment().store().recovery());
            ((ReplicaDriver) setup.environment().driver())
                    .adjustLinger(SimulatedHost.this::lingerNanos);
            var checked = cluster.group(group);
            var log = checked.checker().groupLogs().of(setup.member());
            var durableBase = log.base();
            var observed = checked.observe(setup, registers(group), () -> onTurn(group));
            if (!opened.add(group)) {
                log.allowBase(durableBase);
            }
            return observed;
        }

        @Override
        public void close(GroupId group, StateMachine<Result> machine) {
            misbehave(FaultyRegisters.Callback.CLOSE);
        }

        private void misbehave(FaultyRegisters.Callback callback) {
            var fault =
                    isOpen && process.isAlive()
                            ? faults.getOrDefault(callback, Fault.NONE)
                            : Fault.NONE;
            if (fault != Fault.NONE) {
                cluster.note("a callback " + fault);
            }
            switch (fault) {
                case NONE -> {}
                case THROWS_CHECKED ->
                        FaultyRegisters.<RuntimeException>throwUndeclared(
                                new FaultyRegisters.Injected());
                case THROWS_ERROR -> throw new FaultyRegisters.InjectedError();
                case INTERRUPTS -> Thread.currentThread().interrupt();
                case CALLS_BACK_IN ->
                        host.groups()
                                .forEach(group ->
                                        host.node(group)
                                                .ifPresent(node -> {
                                                    var _ =
                                                            node.read(
                                                                    Consistency.LOCAL,
                                                                    host::status);
                                                }));
                // One thread cannot wait for itself, so the close follows the call.
                case CLOSES_THE_HOST -> {
                    faults.remove(callback);
                    cluster.time()
                            .after(
                                    0,
                                    () ->
                                            process.reach(() -> {
                                                SimulatedHost.this.close();
                                                start();
                                            }));
                }
            }
        }

        @Override
        public Path path(String name) {
            throw new UnsupportedOperationException("a simulated disk has no paths");
        }

        @Override
        public void delete(GroupId group) {
            cluster.note("replicas deleted");
        }

        private void onTurn(GroupId group) {
            var node = (Node<Result>) host.node(group).orElseThrow();
            cluster.group(group).checker().onState(node.state());
            cluster.quorums().onState(node.state());
            if (watched.add(node)) {
                var _ = node.failure().thenAccept(reason -> onFailure(group + " on " + id, reason));
            }
        }

        private void onFailure(String what, Throwable reason) {
            if (process.isAlive() && !isExpected(reason) && !FaultyRegisters.isInjected(reason)) {
                var violation = new Violation("NoUnexpectedStop", what + " stopped: " + reason);
                violation.initCause(reason);
                cluster.report(violation);
            }
        }

        @Override
        public Disk directory(String name) {
            return machine.disk().directory(name);
        }

        @Override
        public void delete(String name) throws IOException {
            for (var file : directory(name).list()) {
                directory(name).delete(file);
            }
        }
    }
}
