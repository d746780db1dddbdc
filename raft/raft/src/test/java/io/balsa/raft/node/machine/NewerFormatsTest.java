package io.balsa.raft.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.Checkpointing;
import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.RequestId;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Charter;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;

/// What a later release adds to commands and snapshots never passes for the application's own.
class NewerFormatsTest {
    private static final EntryId ENTRY = new EntryId(1, 9);

    private final StateMachineAdapter<Integer> machine = StateMachineAdapter.of(new Length());
    private final ByteBuffer newer =
            machine.envelope(
                            ByteBuffer.allocate(1),
                            new SessionHeader(
                                    new RequestId(new UUID(1, 1), 1, 1), 0, 0, Charter.VERSION))
                    .put(Long.BYTES - 1, (byte) 3);

    private static final class Length implements ExactlyOnce<Integer> {
        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            return command.remaining();
        }

        @Override
        public byte[] encodeResult(Integer result) {
            return new byte[result];
        }

        @Override
        public Integer decodeResult(byte[] bytes) {
            return bytes.length;
        }
    }

    private static final class NoFiles implements StateMachine<Integer>, Checkpointing {
        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            return 0;
        }

        @Override
        public void open(Path directory) {}

        @Override
        public void checkpoint(Path directory) {}

        @Override
        public void close() {}
    }

    @Test
    void aNewerEnvelopeStopsTheMember() {
        assertThatThrownBy(() -> machine.apply(ENTRY, newer)).hasMessageContaining("version 3");
    }

    @Test
    void aCommandThatLooksLikeOneIsTheApplications() {
        assertThat(machine.apply(ENTRY, machine.envelope(newer, null)))
                .isEqualTo(newer.remaining());
    }

    @Test
    void newerSessionsInASnapshotAreRefused() {
        assertThatThrownBy(() -> machine.restore(new ByteArrayInputStream(newer.array())))
                .hasMessageContaining("version 3");
    }

    @Test
    void aNewerListOfFilesIsRefused(@TempDir Path directory) {
        var snapshot = new ByteArrayInputStream(new byte[] {2, 0, 0, 0, 0});

        assertThatThrownBy(() -> StateMachineAdapter.of(new NoFiles(), directory).restore(snapshot))
                .hasStackTraceContaining("version 2");
    }
}
