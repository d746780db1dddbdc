package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;

/// After a failed fsync, a later one proves nothing. The member must stop, and replay its log.
class FailedSyncTest {
    /// @param valueBytes a large value fills its file, so the next append goes to another one
    @ParameterizedTest
    @ValueSource(ints = {10, 2_000})
    void failsEveryLaterCheckpointAndTheNextAppendUntilARestart(int valueBytes) throws Exception {
        var put = new Operation.Put(Bytes.of("key"), Bytes.of("v".repeat(valueBytes)), false);
        List<Command> log = Collections.nCopies(3, new Command.Execute(put, null, WorkLimits.NONE));
        var replica = new Replica(log, 0);
        replica.applyThrough(1);
        replica.checkpoint();
        replica.applyThrough(2);

        replica.disk.failNextSync();
        assertThatThrownBy(replica.store.upkeep()::sync).isInstanceOf(IOException.class);

        assertThatThrownBy(replica::checkpoint).hasMessageContaining("fsync");
        assertThatThrownBy(() -> replica.applyThrough(3))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("fsync");
        replica.restart();
        replica.applyThrough(3);
        replica.checkpoint();
        var expected = new Replica(log, 0);
        expected.applyThrough(3);
        assertThat(replica.content()).isEqualTo(expected.content());
    }
}
