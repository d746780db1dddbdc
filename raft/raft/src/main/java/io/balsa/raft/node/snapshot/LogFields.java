package io.balsa.raft.node.snapshot;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

import java.util.LinkedHashMap;
import java.util.Map;

/// The structured fields of a log line. An application may have SLF4J 1.7, which has no API for
/// them: there they become part of the message.
public final class LogFields {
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
