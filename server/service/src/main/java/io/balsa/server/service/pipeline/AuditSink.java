package io.balsa.server.service.pipeline;

import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Receives the lines of a member's audit log: changes and rejections at `INFO`, reads at `DEBUG`.
/// Thread-safe, and must not block.
public interface AuditSink {
    /// Whether lines of this level are wanted. The others are not even formatted.
    boolean isEnabled(Level level);

    void write(Level level, String line);

    /// The `audit` logger, which all members of a process share.
    static AuditSink logger() {
        var log = LoggerFactory.getLogger("audit");
        return new AuditSink() {
            @Override
            public boolean isEnabled(Level level) {
                return log.isEnabledForLevel(level);
            }

            @Override
            public void write(Level level, String line) {
                log.atLevel(level).log("{}", line);
            }
        };
    }
}
