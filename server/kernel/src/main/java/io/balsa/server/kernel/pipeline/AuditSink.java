package io.balsa.server.kernel.pipeline;

import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Receives the lines of a member's audit log: changes and rejections at `INFO`, reads at `DEBUG`.
/// Thread-safe, and must not block.
public interface AuditSink {
    /// Whether lines of this level are wanted. The others are not even formatted.
    boolean isEnabled(Level level);

    void write(Level level, String line);

    /// The `audit` logger, which all members of a process share. It avoids the methods of SLF4J 2,
    /// because the application of an embedded member may have version 1.7.
    static AuditSink logger() {
        var log = LoggerFactory.getLogger("audit");
        return new AuditSink() {
            @Override
            public boolean isEnabled(Level level) {
                return switch (level) {
                    case ERROR -> log.isErrorEnabled();
                    case WARN -> log.isWarnEnabled();
                    case INFO -> log.isInfoEnabled();
                    case DEBUG, TRACE -> log.isDebugEnabled();
                };
            }

            @Override
            public void write(Level level, String line) {
                switch (level) {
                    case ERROR -> log.error("{}", line);
                    case WARN -> log.warn("{}", line);
                    case INFO -> log.info("{}", line);
                    case DEBUG, TRACE -> log.debug("{}", line);
                }
            }
        };
    }
}
