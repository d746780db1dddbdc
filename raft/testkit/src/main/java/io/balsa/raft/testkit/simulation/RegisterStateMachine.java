package io.balsa.raft.testkit.simulation;

import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.testkit.history.Register;

import java.nio.ByteBuffer;

/// A state machine that simulated clients can use as a set of registers. To simulate your own
/// store, implement this interface around it.
///
/// @param <R> the result of a command
public interface RegisterStateMachine<R> extends StateMachine<R> {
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
