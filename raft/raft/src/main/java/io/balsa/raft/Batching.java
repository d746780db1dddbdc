package io.balsa.raft;

import io.balsa.raft.model.EntryId;

import java.nio.ByteBuffer;
import java.util.List;

/// A [StateMachine] that applies several commands at once, for example in one write.
///
/// @param <R> the result of a command
public interface Batching<R> extends StateMachine<R> {
    /// A committed command: see [StateMachine#apply].
    record Command(EntryId id, ByteBuffer bytes) {}

    /// Applies up to 1,024 commands in order, and returns the result of each. Members divide the
    /// log into different batches, which must not affect the results or the state.
    List<R> applyAll(List<Command> commands) throws Exception;

    @Override
    default R apply(EntryId id, ByteBuffer command) throws Exception {
        return applyAll(List.of(new Command(id, command))).getFirst();
    }
}
