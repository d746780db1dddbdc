package io.balsa.raft.node.machine;

import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Batching;
import io.balsa.raft.Checkpointing;
import io.balsa.raft.Digesting;
import io.balsa.raft.Durable;
import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.Incremental;
import io.balsa.raft.OnDisk;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.StateUnavailableException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// Calls an application's state machine through [Callbacks], and decides what each failure means.
///
/// A method that changes the state leaves it unknown if it fails. So that is a
/// [StateMachineAdapter.StorageFault] if the state machine says so, and otherwise stops the member.
/// A method that only copies the state may fail and be repeated: its exceptions become
/// [IOException]s.
final class GuardedMachine<R> implements StateMachineAdapter<R> {
    private static final Logger LOG = LoggerFactory.getLogger(StateMachine.class);

    private final StateMachine<R> machine;
    private final boolean isBatching;
    private final @Nullable Snapshotting snapshots;
    private final @Nullable Checkpoints checkpoints;
    private final Incremental.@Nullable Merger merger;
    private final @Nullable StateFiles files;
    private volatile Consumer<StorageFault> onDamage = fault -> {};

    GuardedMachine(StateMachine<R> machine, @Nullable Path directory) {
        this.machine = machine;
        isBatching = machine instanceof Batching;
        if (machine instanceof Durable && machine instanceof ExactlyOnce) {
            throw new IllegalArgumentException(
                    "a Durable state machine would be ahead of its sessions after a"
                            + " restart: implement Checkpointing instead");
        }
        if (machine instanceof Checkpointing checkpointing) {
            if (machine instanceof Snapshotting
                    || machine instanceof Durable
                    || directory == null) {
                throw new IllegalArgumentException(
                        "a Checkpointing state machine needs a data directory, and"
                                + " cannot be Snapshotting or Durable too");
            }
            checkpoints = new Checkpoints(checkpointing, directory);
        } else {
            checkpoints = null;
        }
        snapshots = machine instanceof Snapshotting own ? own : checkpoints;
        merger =
                snapshots instanceof Incremental incremental
                        ? guarded(Callbacks.call("merger", incremental::merger))
                        : null;
        files =
                snapshots instanceof StateFiles.Owner owner
                        ? new GuardedFiles(Callbacks.call("files", owner::files))
                        : null;
    }

    private static Incremental.Merger guarded(Incremental.Merger merger) {
        return (snapshot, out) ->
                Callbacks.runIo(
                        "merge", () -> merger.merge(() -> Callbacks.shield(snapshot.get()), out));
    }

    // ---- Changes of the state ----

    @Override
    public R apply(EntryId id, ByteBuffer command) {
        try {
            return Callbacks.call("apply", () -> machine.apply(id, command));
        } catch (Callbacks.Failure failure) {
            throw ofCommand(id, failure);
        }
    }

    @Override
    public boolean batches(Entry command) {
        return isBatching;
    }

    @Override
    public List<R> applyAll(List<Entry> entries) {
        var commands =
                entries.stream()
                        .map(entry -> new Batching.Command(entry.id(), entry.payload()))
                        .toList();
        try {
            return Callbacks.call(
                    "applyAll",
                    () -> {
                        var results = new ArrayList<>(((Batching<R>) machine).applyAll(commands));
                        if (results.size() != commands.size()) {
                            throw new IllegalStateException(
                                    "%d results for %d commands"
                                            .formatted(results.size(), commands.size()));
                        }
                        return results;
                    });
        } catch (Callbacks.Failure failure) {
            throw ofCommand(entries.getFirst().id(), failure);
        }
    }

    private RuntimeException ofCommand(EntryId id, Callbacks.Failure failure) {
        var thrown = failure.thrown();
        if (thrown instanceof StateUnavailableException unavailable) {
            return unavailable;
        }
        var place = "while applying entry %d (term %d)".formatted(id.index(), id.term());
        return ofChange(
                failure,
                isStorageFault(thrown)
                        ? place
                        : place
                                + ". If the command is the cause, every member stops"
                                + " at it, now and on every restart: on all members,"
                                + " change apply to return an error result for such a"
                                + " command. If this member's disk is the cause, fix"
                                + " the disk instead, because an error result would"
                                + " make the members diverge");
    }

    private RuntimeException ofChange(Callbacks.Failure failure, String place) {
        var thrown = failure.thrown();
        var message = "the state machine threw %s %s".formatted(thrown, place);
        if (isStorageFault(thrown)) {
            return new StorageFault(message, thrown);
        }
        if (thrown instanceof OutOfMemoryError error) {
            throw error;
        }
        return thrown instanceof UncheckedIOException io
                ? io
                : new IllegalStateException(message, thrown);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        if (snapshots == null) {
            throw new UnsupportedOperationException(
                    "this state machine does not support snapshots and cannot be"
                            + " restored from one");
        }
        try {
            Callbacks.run("restore", () -> snapshots.restore(Callbacks.shield(in)));
        } catch (Callbacks.Failure failure) {
            if (failure.thrown() instanceof IOException thrown && !isStorageFault(thrown)) {
                throw thrown;
            }
            throw ofChange(failure, "while restoring a snapshot");
        }
    }

    @Override
    public EntryId reopen() {
        try {
            if (checkpoints != null) {
                Callbacks.run("open", checkpoints::openEmpty);
            }
            return applied();
        } catch (Callbacks.Failure failure) {
            throw ofChange(failure, "while opening its state");
        }
    }

    @Override
    public void onEmptyLog() {
        if (checkpoints != null) {
            checkpoints.quarantineState();
        }
    }

    @Override
    public void close() {
        if (checkpoints != null) {
            Callbacks.run("close", checkpoints::close);
        }
    }

    @Override
    public boolean runsAhead() {
        return !(machine instanceof Durable) || machine instanceof Durable.RunningAhead;
    }

    @Override
    public boolean recovers() {
        return machine instanceof OnDisk;
    }

    /// What [Checkpoints] throws for its own files is a fault, whatever the state machine says.
    @Override
    public boolean isStorageFault(Throwable thrown) {
        return thrown instanceof StorageFault
                || (machine instanceof OnDisk onDisk
                        && Callbacks.call("isStorageFault", () -> onDisk.isStorageFault(thrown)));
    }

    @Override
    public void onDamage(Consumer<StorageFault> ofState, Runnable ofSnapshot) {
        onDamage = ofState;
        if (checkpoints != null) {
            checkpoints.onDamage(ofState, ofSnapshot);
        }
    }

    // ---- Copies of the state ----

    @Override
    public @Nullable StateView view() throws IOException {
        return snapshots == null ? null : guarded("view", snapshots::view);
    }

    @Override
    public @Nullable StateView delta() throws IOException {
        return snapshots instanceof Incremental incremental
                ? guarded("delta", incremental::delta)
                : null;
    }

    private @Nullable StateView guarded(String name, Callable<@Nullable StateView> taking)
            throws IOException {
        var view = Callbacks.callIo(name, () -> Optional.ofNullable(take(taking)));
        return view.map(GuardedView::new).orElse(null);
    }

    /// A state that cannot be copied would keep the log from being compacted.
    private @Nullable StateView take(Callable<@Nullable StateView> taking) throws Exception {
        try {
            return taking.call();
        } catch (Exception failure) {
            if (isStorageFault(failure)) {
                onDamage.accept(new StorageFault("taking a snapshot threw " + failure, failure));
            }
            throw failure;
        }
    }

    @Override
    public Incremental.@Nullable Merger merger() {
        return merger;
    }

    @Override
    public @Nullable StateFiles files() {
        return files;
    }

    @Override
    public StateDigest stateDigest() {
        return machine instanceof Digesting digesting
                ? Callbacks.call("stateDigest", () -> requireNonNull(digesting.stateDigest()))
                : StateDigest.NONE;
    }

    @Override
    public EntryId applied() {
        return machine instanceof Durable durable
                ? Callbacks.call("applied", () -> requireNonNull(durable.applied()))
                : EntryId.NONE;
    }

    @Override
    public ByteBuffer envelope(ByteBuffer command, @Nullable SessionHeader session) {
        if (session != null) {
            throw new IllegalArgumentException(
                    "a request id needs a state machine that implements ExactlyOnce");
        }
        return command;
    }

    /// For calls after the work is done, which an exception does not undo.
    private static void release(String name, Callbacks.Action code) {
        try {
            Callbacks.run(name, code);
        } catch (Callbacks.Failure failure) {
            LOG.warn("{}", failure.getMessage(), failure.thrown());
        }
    }

    private record GuardedView(StateView view) implements StateView {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            Callbacks.runIo("writeTo", () -> view.writeTo(out));
        }

        @Override
        public void onStored() {
            release("onStored", view::onStored);
        }

        @Override
        public void close() {
            release("close", view::close);
        }
    }

    private record GuardedFiles(StateFiles files) implements StateFiles {
        @Override
        public Outgoing open(EntryId last, InputStream snapshot) throws IOException {
            var outgoing =
                    Callbacks.callIo("open", () -> files.open(last, Callbacks.shield(snapshot)));
            return new Outgoing() {
                @Override
                public List<File> files() {
                    return Callbacks.call("files", outgoing::files);
                }

                @Override
                public void read(File file, long position, ByteBuffer target) throws IOException {
                    Callbacks.runIo("read", () -> outgoing.read(file, position, target));
                }

                @Override
                public void close() {
                    release("close", outgoing::close);
                }
            };
        }

        @Override
        public void read(String file, long position, ByteBuffer target) throws IOException {
            Callbacks.runIo("read", () -> files.read(file, position, target));
        }

        @Override
        public Incoming receive(List<File> offered) throws IOException {
            var incoming = Callbacks.callIo("receive", () -> files.receive(offered));
            return new Incoming() {
                @Override
                public long received(File file) throws IOException {
                    return Callbacks.callIo("received", () -> incoming.received(file));
                }

                @Override
                public void write(File file, ByteBuffer bytes) throws IOException {
                    Callbacks.runIo("write", () -> incoming.write(file, bytes));
                }

                @Override
                public void finish() throws IOException {
                    Callbacks.runIo("finish", incoming::finish);
                }

                @Override
                public void close() {
                    release("close", incoming::close);
                }
            };
        }
    }
}
