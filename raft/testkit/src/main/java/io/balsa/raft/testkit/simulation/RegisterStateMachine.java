package io.balsa.raft.testkit.simulation;

import io.balsa.raft.Digesting;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.history.Register;

import java.nio.ByteBuffer;

/// A state machine that simulated clients can use as a set of registers. Implement it around your
/// own key-value store to have its reads checked too; any other state machine runs in a
/// [StateMachineSimulation].
///
/// @param <R> the result of a command
public interface RegisterStateMachine<R> extends StateMachine<R>, Digesting {
    @Override
    R apply(EntryId id, ByteBuffer command);

    /// The command that performs `action` on `key`. `action` is never a [Register.Action.Get].
    ByteBuffer command(String key, Register.Action action);

    /// The result that the client of such a command sees.
    Register.Result toResult(Register.Action action, R result);

    /// The current value of `key`.
    Register.Result read(String key);

    /// A number that is equal if two members have the same data, and almost always differs
    /// otherwise.
    long digest();

    @Override
    default StateDigest stateDigest() {
        return new StateDigest(1, digest());
    }
}
