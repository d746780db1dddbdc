package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotRules;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.snapshot.InstallFailure;
import io.balsa.raft.spi.DiskFullException;

import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;

/// Exceptions from the store and the snapshots map to the documented error codes and fields.
class InstallFailureTest {
    private static final SnapshotId DELTA = new SnapshotId(5, new EntryId(1, 9), 10, 0);

    @Test
    void namesADeltaWithoutItsBase() {
        assertThat(line(catchIOException(() -> SnapshotRules.checkFollows(DELTA, null))))
                .contains(
                        "error_key=SNAPSHOT_INSTALL_BASE_MISMATCH",
                        "snapshot_stage=validate_base",
                        "base_index=5",
                        "applied_index=3");
    }

    @Test
    void namesContentWithAnotherChecksum() {
        assertThat(line(SnapshotRules.checksumMismatch(DELTA, 1)))
                .contains(
                        "error_key=SNAPSHOT_INSTALL_INVALID_PAYLOAD",
                        "snapshot_stage=reject_payload");
    }

    @Test
    void namesADeltaThatEndsInItsHeader() throws IOException {
        var state = new ExampleState();
        assertThat(line(rejection(state, state.baseBytes() + 3)))
                .contains(
                        "error_key=SNAPSHOT_INSTALL_DELTA_DECODE", "snapshot_stage=decode_payload");
    }

    @Test
    void namesADeltaThatEndsInAChange() throws IOException {
        var state = new ExampleState();
        assertThat(line(rejection(state, state.snapshot().length - 3)))
                .contains(
                        "error_key=SNAPSHOT_INSTALL_DELTA_APPLY_DECODE",
                        "snapshot_stage=apply_delta");
    }

    @Test
    void hasNoCodeForAFullDisk() {
        assertThat(line(new DiskFullException("no space"))).doesNotContain("error_key");
    }

    private static IOException rejection(ExampleState state, int bytes) {
        var cutOff = new ByteArrayInputStream(state.snapshot(), 0, bytes);
        return catchIOException(() -> new KvStore().restore(cutOff));
    }

    private static String line(IOException reason) {
        var lines = new ArrayDeque<SubstituteLoggingEvent>();
        var log = new EventRecordingLogger(new SubstituteLogger("test", lines, false), lines);
        new InstallFailure(reason, DELTA.after(), 3).fields().log(log, Level.WARN, "failed", null);
        return lines.remove().getMessage();
    }
}
