package io.balsa.raft.node.machine;

import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.Incremental;
import io.balsa.raft.RaftException;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.StateUnavailableException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// A [StateMachine] with all optional abilities in one interface, so that it can be wrapped. Those
/// that it lacks return null. Used by one thread at a time.
///
/// A method throws [StorageFault] if the state must be rebuilt, and [StateUnavailableException] if
/// a command must be repeated. Any other unchecked exception stops the member.
public interface StateMachineAdapter<R> extends StateMachine<R> {
    /// Adapts an application's state machine.
    ///
    /// @param directory for a `Checkpointing` one
    /// @throws IllegalArgumentException if it has abilities that exclude each other
    static <R> StateMachineAdapter<R> of(StateMachine<R> machine, @Nullable Path directory) {
        if (machine instanceof StateMachineAdapter<R> adapted) {
            return adapted;
        }
        var guarded = new GuardedMachine<>(machine, directory);
        return machine instanceof ExactlyOnce<R> codec
                ? new SessionMachine<>(guarded, codec)
                : guarded;
    }

    static <R> StateMachineAdapter<R> of(StateMachine<R> machine) {
        return of(machine, null);
    }

    @Override
    R apply(EntryId id, ByteBuffer command);

    /// Whether this command may be passed to [#applyAll].
    boolean batches(Entry command);

    List<R> applyAll(List<Entry> commands);

    /// What to propose for `command`. Thread-safe.
    ///
    /// @throws IllegalArgumentException if it has a session, but the state machine has none
    ByteBuffer envelope(ByteBuffer command, @Nullable SessionHeader session);

    @Nullable StateView view() throws IOException;

    @Nullable StateView delta() throws IOException;

    Incremental.@Nullable Merger merger();

    @Nullable StateFiles files();

    void restore(InputStream in) throws IOException;

    StateDigest stateDigest();

    /// See `Durable#applied`; [EntryId#NONE] for other state machines.
    EntryId applied();

    /// Whether it may apply entries that the member's own log lacks. Thread-safe.
    boolean runsAhead();

    /// Whether it is `OnDisk`. Thread-safe.
    boolean recovers();

    /// Whether what a query has thrown means that the state must be rebuilt.
    boolean isStorageFault(Throwable thrown);

    /// Prepares the state of one that [#recovers] for the log, when there is no snapshot to
    /// restore. Returns the last command that it has.
    EntryId reopen();

    /// Tells it, before the first [#reopen] or [#restore], that the member has started with an
    /// empty log. The files that it finds may then be the last copy of their state.
    default void onEmptyLog() {}

    /// Sets who is told, on any thread, of damage that is found between two calls.
    ///
    /// @param ofSnapshot is called instead if the state is intact, so that a new snapshot helps
    void onDamage(Consumer<StorageFault> ofState, Runnable ofSnapshot);

    /// Called last.
    void close();

    /// The state machine's disk has failed, so its state is unknown.
    final class StorageFault extends RuntimeException {
        private static final long serialVersionUID = 1;

        public StorageFault(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /// The command counts as applied, but its caller gets this exception.
    final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final RaftException reason;

        Refusal(RaftException reason) {
            super(reason);
            this.reason = reason;
        }

        public RaftException reason() {
            return reason;
        }
    }
}
