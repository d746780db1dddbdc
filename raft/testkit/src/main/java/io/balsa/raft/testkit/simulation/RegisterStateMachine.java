package io.balsa.raft.testkit.simulation;

import io.balsa.raft.node.StateDigest;
import io.balsa.raft.node.StateMachine;
import io.balsa.raft.testkit.history.Register;

import java.nio.ByteBuffer;

/// A state machine that simulated clients can use as a set of registers. To simulate your own
/// store, implement this interface around it.
///
/// @param <R> the result of a command
public interface RegisterStateMachine<R> extends StateMachine<R> {
    /// The command that carries out `action` on `key`. `action` is never a [Register.Action.Get].
    ByteBuffer command(String key, Register.Action action);

    /// What the client of such a command is told.
    Register.Result toResult(Register.Action action, R result);

    /// The present value of `key`.
    Register.Result read(String key);

    /// A number that is equal if two members have the same data, and almost always differs
    /// otherwise.
    long digest();

    @Override
    default StateDigest stateDigest() {
        return new StateDigest(1, digest());
    }
}
