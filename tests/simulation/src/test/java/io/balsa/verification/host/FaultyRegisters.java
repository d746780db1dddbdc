package io.balsa.verification.host;

import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.RegisterMap;
import io.balsa.raft.testkit.simulation.RegisterStateMachine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Registers whose code misbehaves on request. Code that blocks is simulated by stalling its lane.
final class FaultyRegisters implements RegisterStateMachine<Result>, Snapshotting {
    /// What the application's code does when it is called.
    enum Fault {
        NONE,
        THROWS_CHECKED,
        THROWS_ERROR,
        INTERRUPTS,
        CALLS_BACK_IN,
        CLOSES_THE_HOST
    }

    /// The callbacks that a simulated host has.
    enum Callback {
        OPEN,
        APPLY,
        VIEW,
        WRITE,
        RESTORE,
        LISTENER,
        CLOSE
    }

    /// The checked exception, which Java's compiler does not know of in Kotlin's code.
    static final class Injected extends Exception {
        private static final long serialVersionUID = 1;
    }

    static final class InjectedError extends Error {
        private static final long serialVersionUID = 1;
    }

    private final RegisterMap registers = new RegisterMap();
    private final Consumer<Callback> onCall;

    FaultyRegisters(Consumer<Callback> onCall) {
        this.onCall = onCall;
    }

    static boolean isInjected(@Nullable Throwable thrown) {
        return thrown instanceof Injected
                || thrown instanceof InjectedError
                || (thrown != null && isInjected(thrown.getCause()));
    }

    @SuppressWarnings("unchecked") // That is the purpose.
    static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }

    @Override
    public Result apply(EntryId id, ByteBuffer command) {
        onCall.accept(Callback.APPLY);
        return registers.apply(id, command);
    }

    @Override
    public StateView view() {
        onCall.accept(Callback.VIEW);
        var view = registers.view();
        return out -> {
            onCall.accept(Callback.WRITE);
            view.writeTo(out);
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        onCall.accept(Callback.RESTORE);
        registers.restore(in);
    }

    @Override
    public ByteBuffer command(String key, Action action) {
        return registers.command(key, action);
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
    public long digest() {
        return registers.digest();
    }
}
