package io.balsa.raft.node.snapshot;

import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotGapException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;

/// A snapshot could not be received or restored. Log lines give the reason in fields that alerts
/// can match; docs/operate/operations.md lists them.
///
/// @param baseIndex the entry that the content continues from; 0 if it begins with a full state
/// @param appliedIndex the last entry of the state that it was to continue or replace
public record InstallFailure(IOException reason, long baseIndex, long appliedIndex) {
    private enum Code {
        SNAPSHOT_INSTALL_BASE_MISMATCH("validate_base"),
        SNAPSHOT_INSTALL_INVALID_PAYLOAD("reject_payload"),
        SNAPSHOT_INSTALL_DELTA_DECODE("decode_payload"),
        SNAPSHOT_INSTALL_DELTA_APPLY_DECODE("apply_delta");

        private final String stage;

        Code(String stage) {
            this.stage = stage;
        }
    }

    /// Whether the failure has an error code. A full disk has none, for example.
    public boolean hasCode() {
        return code() != null;
    }

    /// The fields of this failure's log line.
    public LogFields fields() {
        var code = code();
        var placed =
                new LogFields().add("base_index", baseIndex).add("applied_index", appliedIndex);
        return code == null
                ? placed
                : placed.add("error_key", code.name()).add("snapshot_stage", code.stage);
    }

    /// Only a state machine knows what its deltas hold, so it begins its message with the code.
    private @Nullable Code code() {
        if (reason instanceof SnapshotGapException) {
            return Code.SNAPSHOT_INSTALL_BASE_MISMATCH;
        }
        if (reason instanceof CorruptSnapshotException
                || reason.getCause() instanceof CorruptSnapshotException) {
            return Code.SNAPSHOT_INSTALL_INVALID_PAYLOAD;
        }
        var message = String.valueOf(reason.getMessage());
        return Arrays.stream(Code.values())
                .filter(code -> message.startsWith(code + ":"))
                .findFirst()
                .orElse(null);
    }
}
