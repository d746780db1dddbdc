package io.balsa.raft.testkit.simulation;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.disk.FileDisk;
import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Checkpointing;
import io.balsa.raft.Incremental;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.PrefixedFiles;
import io.balsa.raft.node.machine.SessionHeader;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.world.Fingerprint;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Runs an application's state machine in simulated groups, under crashes, partitions, faulty
/// disks, snapshots and membership changes.
///
///     StateMachineSimulation.of(Bank::new)
///             .commands(random -> Bank.transfer(random.nextInt(4), random.nextInt(4), 10))
///             .invariant("no money is lost", bank -> bank.total() == 400)
///             .state(Bank::balances)
///             .run(100);
///
/// It checks the invariants after every command and every restore, that all members have the same
/// state at the same entry, and all of Raft's own properties. At the end, each state machine's
/// snapshot must give a new one the same state. A seed determines the whole run. The
/// directories of a [Checkpointing] state machine are real, temporary ones, and have no faults.
///
/// @param <M> the state machine
public final class StateMachineSimulation<M extends StateMachine<?>> {
    private final Callable<M> machines;
    private final Map<String, Invariant<M>> invariants = new LinkedHashMap<>();
    private @Nullable Function<RandomGenerator, ByteBuffer> commands;
    private State<M> state = machine -> true;

    /// A condition that must hold in every state.
    public interface Invariant<M> {
        boolean holds(M machine) throws Exception;
    }

    /// The content of a state machine.
    public interface State<M> {
        Object of(M machine) throws Exception;
    }

    private StateMachineSimulation(Callable<M> machines) {
        this.machines = machines;
    }

    /// Begins a simulation.
    ///
    /// @param machines creates an empty state machine for each start of a member, on several
    ///   threads
    public static <M extends StateMachine<?>> StateMachineSimulation<M> of(Callable<M> machines) {
        return new StateMachineSimulation<>(machines);
    }

    /// Sets how a client draws a command. Include every kind, valid and invalid.
    public StateMachineSimulation<M> commands(Function<RandomGenerator, ByteBuffer> commands) {
        this.commands = commands;
        return this;
    }

    public StateMachineSimulation<M> invariant(String name, Invariant<M> invariant) {
        invariants.put(name, invariant);
        return this;
    }

    /// Sets what members compare, by its `hashCode`. Without it, they compare only the digest of a
    /// `Digesting` state machine.
    public StateMachineSimulation<M> state(State<M> state) {
        this.state = state;
        return this;
    }

    /// Runs the seeds from 1 to `seeds`, on all CPUs.
    ///
    /// @throws AssertionError with the lowest seed that has failed, and why
    public void run(int seeds) {
        var runner = new SeedRunner(seed -> run(seed, false), 1);
        runner.run(started -> started < seeds);
        var failure = runner.failure();
        if (failure != null) {
            throw new AssertionError(
                    "seed %d: %s; trace(%d) shows its events"
                            .formatted(
                                    failure.seed(),
                                    requireNonNull(failure.violation()).getMessage(),
                                    failure.seed()),
                    failure.violation());
        }
    }

    /// Runs one seed, and returns every event in words.
    public String trace(long seed) {
        return run(seed, true).text();
    }

    private Report run(long seed, boolean withText) {
        requireNonNull(commands, "a simulation needs commands");
        try (var run = new Run()) {
            var system = SystemUnderTest.onDisk(run::open);
            var report = withText ? Simulation.trace(seed, system) : Simulation.run(seed, system);
            if (report.violation() == null) {
                run.checkSnapshots();
            }
            return run.violation == null
                    ? report
                    : new Report(
                            seed, report.digest(), report.coverage(), run.violation, report.text());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The state machines of one seed.
    private final class Run implements Closeable {
        private final Path root = Files.createTempDirectory("balsa-simulation");

        /// By their directories.
        private final Map<String, Combined> opened = new TreeMap<>();

        private @Nullable Violation violation;

        Run() throws IOException {}

        /// A file on the simulated disk names the real directory, so that both are lost together.
        RegisterStateMachine<Result> open(Disk disk) throws IOException {
            var own = Callbacks.call("the constructor", machines);
            if (own instanceof Checkpointing && disk.list().isEmpty()) {
                disk.grow("machine-" + opened.size()).close();
            }
            var name = own instanceof Checkpointing ? disk.list().getFirst() : "" + opened.size();
            var combined = new Combined(this, own, root.resolve(name));
            var crashed = opened.put(name, combined);
            if (crashed != null) {
                crashed.close();
            }
            return combined;
        }

        /// Not every seed makes a member restore a snapshot.
        void checkSnapshots() {
            for (var each : opened.values()) {
                try {
                    if (violation == null && each.hasApplied) {
                        each.checkSnapshot();
                    }
                } catch (IOException | RuntimeException failure) {
                    violation = new Violation("snapshots", String.valueOf(failure.getMessage()));
                    violation.initCause(failure);
                }
            }
        }

        @Override
        public void close() throws IOException {
            opened.values().forEach(StateMachineAdapter::close);
            FileDisk.deleteDirectory(root);
        }
    }

    /// The application's state machine beside registers, whose history the simulation knows how to
    /// check. Each command changes both.
    private final class Combined
            implements RegisterStateMachine<Result>, StateMachineAdapter<Result> {
        private final Run run;
        private final M own;
        private final Path directory;
        private final StateMachineAdapter<?> machine;
        private RegisterMap registers = new RegisterMap();
        private long digest;

        private boolean hasApplied;

        Combined(Run run, M own, Path directory) {
            this.run = run;
            this.own = own;
            this.directory = directory;
            StateMachine<?> plain = own;
            machine = StateMachineAdapter.of(plain, directory);
        }

        /// Closes this state machine, and restores a new one from its snapshot.
        void checkSnapshot() throws IOException {
            var bytes = new ByteArrayOutputStream();
            try (var view = view()) {
                if (view == null) {
                    return;
                }
                view.writeTo(bytes);
            }
            close();
            var copy = new Combined(run, Callbacks.call("the constructor", machines), directory);
            try {
                copy.restore(new ByteArrayInputStream(bytes.toByteArray()));
                if (copy.digest != digest) {
                    throw new IllegalStateException("a restored state differs from the original");
                }
            } finally {
                copy.close();
            }
        }

        @Override
        public ByteBuffer command(String key, Action action) {
            var first = registers.command(key, action);
            var second =
                    requireNonNull(commands).apply(new SplittableRandom(Fingerprint.of(first)));
            return ByteBuffer.allocate(Integer.BYTES + first.remaining() + second.remaining())
                    .putInt(first.remaining())
                    .put(first)
                    .put(second.duplicate())
                    .flip();
        }

        @Override
        public Result apply(EntryId id, ByteBuffer command) {
            var length = command.getInt();
            var result = registers.apply(id, command.slice(command.position(), length));
            machine.apply(id, command.position(command.position() + length).slice());
            check("after entry " + id);
            hasApplied = true;
            return result;
        }

        private void check(String when) {
            invariants.forEach((name, invariant) -> {
                if (run.violation == null && !Callbacks.call(name, () -> invariant.holds(own))) {
                    run.violation = new Violation(name, "violated " + when);
                }
            });
            digest =
                    Fingerprint.mix(
                            machine.stateDigest().value(),
                            Arrays.deepHashCode(
                                    new Object[] {Callbacks.call("state", () -> state.of(own))}));
        }

        @Override
        public @Nullable StateView view() throws IOException {
            var first = registers.view();
            var second = machine.view();
            return second == null
                    ? null
                    : new StateView() {
                        @Override
                        public void writeTo(OutputStream out) throws IOException {
                            first.writeTo(out);
                            second.writeTo(out);
                        }

                        @Override
                        public void onStored() {
                            second.onStored();
                        }

                        @Override
                        public void close() {
                            second.close();
                        }
                    };
        }

        @Override
        public void restore(InputStream in) throws IOException {
            registers.restore(in);
            machine.restore(in);
            check("after a restore");
        }

        @Override
        public EntryId reopen() {
            registers = new RegisterMap();
            machine.reopen();
            hasApplied = false;
            return EntryId.NONE;
        }

        @Override
        public @Nullable StateFiles files() {
            var files = machine.files();
            return files == null
                    ? null
                    : new PrefixedFiles(
                            files,
                            snapshot -> {
                                new RegisterMap().restore(snapshot);
                                return snapshot;
                            });
        }

        /// Until the first command, it is the same after a restore as at the start.
        @Override
        public long digest() {
            return Fingerprint.mix(
                    registers.digest(),
                    registers.digest() == new RegisterMap().digest() ? 0 : digest);
        }

        @Override
        public StateDigest stateDigest() {
            return new StateDigest(1, digest());
        }

        @Override
        public Result toResult(Action action, Result result) {
            return result;
        }

        @Override
        public Result read(String key) {
            return registers.read(key);
        }

        @Override
        public boolean runsAhead() {
            return true; // It restarts from a snapshot.
        }

        @Override
        public boolean recovers() {
            return own instanceof Checkpointing;
        }

        @Override
        public boolean batches(Entry command) {
            return false;
        }

        @Override
        public List<Result> applyAll(List<Entry> entries) {
            throw new UnsupportedOperationException("it takes no batches");
        }

        @Override
        public ByteBuffer envelope(ByteBuffer command, @Nullable SessionHeader session) {
            return command;
        }

        @Override
        public @Nullable StateView delta() {
            return null;
        }

        @Override
        public Incremental.@Nullable Merger merger() {
            return null;
        }

        @Override
        public EntryId applied() {
            return EntryId.NONE;
        }

        @Override
        public boolean isStorageFault(Throwable thrown) {
            return false;
        }

        @Override
        public void onDamage(Consumer<StorageFault> ofState, Runnable ofSnapshot) {
            machine.onDamage(ofState, ofSnapshot);
        }

        @Override
        public void close() {
            hasApplied = false;
            machine.close();
        }
    }
}
