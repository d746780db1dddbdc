package io.balsa.server.main.logging;

import io.balsa.base.text.RateLimitedLog;

import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Configures the logging of libraries.
public final class LibraryLogging {
    private LibraryLogging() {}

    /// Routes the libraries' `java.util.logging` output to SLF4J. Call it first, and only in an
    /// application that does nothing but run a member.
    public static void install() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        Logger.getLogger("").addHandler(new Bridge());
    }

    /// Reduces warnings to one line, and to one per minute for each class, because clients can make
    /// gRPC log thousands of stack traces per second.
    private static final class Bridge extends SLF4JBridgeHandler {
        private final RateLimitedLog rateLimitedLog =
                RateLimitedLog.everyMinute(LoggerFactory.getLogger(LibraryLogging.class));

        @Override
        public void publish(LogRecord record) {
            if (record.getLevel().intValue() < Level.WARNING.intValue()) {
                super.publish(record);
                return;
            }
            var name = String.valueOf(record.getLoggerName());
            var thrown = record.getThrown();
            rateLimitedLog.warn(
                    name,
                    "%s: %s%s"
                            .formatted(
                                    name.substring(name.lastIndexOf('.') + 1),
                                    record.getMessage(),
                                    thrown == null ? "" : ": " + thrown));
        }
    }
}
