package io.balsa.raft.node.machine;

import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.log.CheckedLogStore.ConcurrentUseCheck;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.digest.EntriesDigest.PayloadChecksum;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Verifies the contract between a [StateMachine] and its member: entries arrive in order, and the
/// state machine does not modify memory that it does not own. A violation throws a
/// [ContractViolation] that names the rule.
///
/// It computes two checksums per command, which is cheap enough for production. It cannot check
/// that the state machine is deterministic; `StateMachineContract` in `raft-testkit` does.
public final class CheckedStateMachine<R> implements ForwardingMachine<R> {
    private static final String CONTRACT = "StateMachine";

    private final ConcurrentUseCheck lane =
            new ConcurrentUseCheck(CONTRACT, "one thread at a time applies, views and restores");
    private final AtomicReference<@Nullable CheckedView> openView = new AtomicReference<>();
    private final StateMachineAdapter<R> machine;
    private final PayloadChecksum checksum = new PayloadChecksum();
    private EntryId last = EntryId.NONE;

    /// Wraps `machine`.
    public CheckedStateMachine(StateMachine<R> machine) {
        this.machine = StateMachineAdapter.of(machine);
    }

    @Override
    public StateMachineAdapter<R> machine() {
        return machine;
    }

    private static void check(boolean condition, String rule, Supplier<String> seen) {
        if (!condition) {
            throw new ContractViolation(CONTRACT, rule, seen.get());
        }
    }

    @Override
    public R apply(EntryId id, ByteBuffer command) {
        lane.enter();
        try {
            var before = last;
            check(
                    id.index() > before.index() && id.term() >= before.term(),
                    "commands arrive in log order, exactly once",
                    () -> "%s after %s".formatted(id, before));
            var sum = checksum.of(command);
            var result = machine.apply(id, command.duplicate());
            check(
                    checksum.of(command) == sum,
                    "a command's bytes are not modified: the log and the transport share them",
                    () -> "the bytes of %s changed".formatted(id));
            last = id;
            return result;
        } finally {
            lane.leave();
        }
    }

    @Override
    public @Nullable StateView view() throws IOException {
        return checked(false);
    }

    @Override
    public @Nullable StateView delta() throws IOException {
        return checked(true);
    }

    private @Nullable StateView checked(boolean isDelta) throws IOException {
        lane.enter();
        try {
            check(
                    openView.get() == null,
                    "one view is open at a time",
                    () -> "a second view was requested at " + last);
            var view = isDelta ? machine.delta() : machine.view();
            if (view == null) {
                return null;
            }
            var checked = new CheckedView(view, last);
            openView.set(checked);
            return checked;
        } finally {
            lane.leave();
        }
    }

    @Override
    public void restore(InputStream in) throws IOException {
        lane.enter();
        try {
            check(
                    openView.get() == null,
                    "no view is open during a restore",
                    () -> "the view of " + last);
            machine.restore(in);
            last = EntryId.NONE; // The stream does not say which entries it covers.
        } finally {
            lane.leave();
        }
    }

    /// Each command is checked by itself.
    @Override
    public boolean batches(Entry command) {
        return false;
    }

    @Override
    public EntryId reopen() {
        last = machine.reopen();
        return last;
    }

    @Override
    public StateDigest stateDigest() {
        lane.enter();
        try {
            return machine.stateDigest();
        } finally {
            lane.leave();
        }
    }

    @Override
    public EntryId applied() {
        lane.enter();
        try {
            var applied = machine.applied();
            check(
                    last.equals(EntryId.NONE)
                            || applied.equals(EntryId.NONE)
                            || applied.index() <= last.index(),
                    "a state machine has applied no more than it was given",
                    () -> "%s after %s".formatted(applied, last));
            if (last.equals(EntryId.NONE)) {
                last = applied;
            }
            return applied;
        } finally {
            lane.leave();
        }
    }

    private final class CheckedView implements StateView {
        private final ConcurrentUseCheck writer =
                new ConcurrentUseCheck(CONTRACT, "one thread at a time uses a view");
        private final StateView view;
        private final EntryId of;
        private boolean isClosed;

        CheckedView(StateView view, EntryId of) {
            this.view = view;
            this.of = of;
        }

        private void checkUsable() {
            check(
                    !isClosed,
                    "a view is closed once, after its last use",
                    () -> "the view of " + of);
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            writer.enter();
            try {
                checkUsable();
                view.writeTo(out);
            } finally {
                writer.leave();
            }
        }

        @Override
        public void onStored() {
            checkUsable();
            view.onStored();
        }

        @Override
        public void close() {
            writer.enter();
            try {
                checkUsable();
                isClosed = true;
                view.close();
                openView.set(null);
            } finally {
                writer.leave();
            }
        }
    }
}
