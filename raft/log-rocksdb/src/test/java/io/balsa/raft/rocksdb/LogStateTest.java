package io.balsa.raft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;

class LogStateTest {
    @Test
    void rejectsAnUnknownVersion() throws IOException {
        var state = new LogState(Ballot.NONE, EntryId.NONE, new EntryId(1, 2));
        var bytes = state.encoded();
        assertThat(LogState.decoded(bytes)).isEqualTo(state);

        ByteBuffer.wrap(bytes).putInt(0, 2);
        assertThatThrownBy(() -> LogState.decoded(bytes))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("format version 2");
    }
}
