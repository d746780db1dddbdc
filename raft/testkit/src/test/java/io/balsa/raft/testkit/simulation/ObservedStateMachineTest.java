package io.balsa.raft.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.spi.StateFiles.StateUnavailableException;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.PropertyChecker;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.property.StateMachineSafety;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

class ObservedStateMachineTest {
    private boolean isReadable;

    private final StateMachineAdapter<String> observed =
            new ObservedStateMachine<>(
                    MemberId.of(1),
                    StateMachineAdapter.of((id, command) -> read()),
                    () -> 0,
                    Trace.digestOf(new SimulatedTime()),
                    new PropertyChecker(new GroupLogs(), List.of(new StateMachineSafety())));

    private String read() {
        if (!isReadable) {
            throw new StateUnavailableException("the value is unreadable", new IOException());
        }
        return "value";
    }

    private void apply() {
        var _ = observed.apply(new EntryId(1, 2), ByteBuffer.allocate(1));
    }

    @Test
    void countsACommandAsAppliedOnlyOnceItsStateWasAvailable() {
        assertThatThrownBy(this::apply).isInstanceOf(StateUnavailableException.class);
        isReadable = true;

        apply();

        assertThatThrownBy(this::apply).isInstanceOf(Violation.class);
    }
}
