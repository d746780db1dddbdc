package io.balsa.raft.node.snapshot;

import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotRules.SnapshotGapException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/// A snapshot could not be received or restored. Log lines give the reason in fields that alerts
/// can match; docs/operate/snapshot-errors.md lists them.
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

    /// The structured fields of a log line. An application may have SLF4J 1.7, which has no API for
    /// them: there they become part of the message.
    public static final class LogFields {
        private final Map<String, Object> fields = new LinkedHashMap<>();

        LogFields add(String key, Object value) {
            fields.put(key, value);
            return this;
        }

        /// Logs a line with these fields.
        ///
        /// @param level `INFO` or higher
        public void log(Logger log, Level level, String message, @Nullable Throwable cause) {
            try {
                var line = log.atLevel(level).setCause(cause);
                for (var field : fields.entrySet()) {
                    line = line.addKeyValue(field.getKey(), field.getValue());
                }
                line.log(message);
            } catch (NoSuchMethodError olderSlf4j) {
                var line = message + " " + fields;
                switch (level) {
                    case ERROR -> log.error(line, cause);
                    case WARN -> log.warn(line, cause);
                    default -> log.info(line, cause);
                }
            }
        }
    }
}
