package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ContractAssertions.assertBreaks;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.Durable;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.CheckedStateMachine;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/// Checks that the run-time check of state machines names each broken rule.
class CheckedMachineRulesTest {
    private static final String ONE_THREAD = "one thread at a time applies, views and restores";

    private final MisbehavingMachine unruled = new MisbehavingMachine();
    private final CheckedStateMachine<Integer> machine = new CheckedStateMachine<>(unruled);

    /// A state machine that behaves as the test says.
    private static final class MisbehavingMachine
            implements StateMachine<Integer>, Snapshotting, Durable {
        private EntryId applied = EntryId.NONE;
        private Runnable meanwhile = () -> {};

        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            meanwhile.run();
            return command.remaining();
        }

        @Override
        public StateView view() {
            meanwhile.run();
            return out -> meanwhile.run();
        }

        @Override
        public void restore(InputStream in) {
            meanwhile.run();
        }

        @Override
        public EntryId applied() {
            return applied;
        }
    }

    private void apply(long term, long index) {
        machine.apply(new EntryId(term, index), ByteBuffer.allocate(3));
    }

    @Test
    void commandsComeInOrder() {
        apply(2, 5);
        var rule = "in log order, exactly once";
        assertBreaks(rule, () -> apply(2, 5));
        assertBreaks(rule, () -> apply(1, 6));
        apply(2, 9);
    }

    @Test
    void commandsStayAsTheyAre() {
        var reading = new CheckedStateMachine<>((id, command) -> command.limit(2).get());
        reading.apply(new EntryId(1, 1), ByteBuffer.allocate(3));
        var writing = new CheckedStateMachine<>((id, command) -> command.limit(2).put((byte) 1));
        assertBreaks(
                "bytes are not modified",
                () -> writing.apply(new EntryId(1, 1), ByteBuffer.allocate(3)));
    }

    @Test
    void oneThreadAtATimeIsInTheMachine() throws IOException {
        unruled.meanwhile = () -> assertBreaks(ONE_THREAD, () -> apply(9, 9));
        apply(1, 1);
        requireNonNull(machine.view()).close();
        machine.restore(new ByteArrayInputStream(new byte[0]));
        unruled.meanwhile = () -> assertBreaks(ONE_THREAD, machine::applied);
        apply(1, 2);
    }

    @Test
    void aMachineHasAppliedNoMoreThanItWasGiven() {
        apply(2, 5);
        unruled.applied = new EntryId(2, 5);
        machine.applied();
        unruled.applied = new EntryId(2, 6);
        assertBreaks("has applied no more than it was given", machine::applied);
    }

    @Test
    void oneViewIsOpenAtATime() throws IOException {
        var view = requireNonNull(machine.view());
        assertBreaks("one view is open at a time", machine::view);
        view.close();
        assertBreaks("closed once, after its last use", view::close);
        assertBreaks(
                "closed once, after its last use",
                () -> view.writeTo(OutputStream.nullOutputStream()));
        requireNonNull(machine.view()).close();
    }

    @Test
    void oneThreadAtATimeUsesAView() throws IOException {
        try (var view = requireNonNull(machine.view())) {
            unruled.meanwhile = () -> assertBreaks("one thread at a time uses a view", view::close);
            view.writeTo(OutputStream.nullOutputStream());
        }
    }
}
