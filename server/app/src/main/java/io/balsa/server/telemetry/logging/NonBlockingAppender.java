package io.balsa.server.telemetry.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;

/// Writes log lines on a thread of its own, so that a log that nobody reads blocks no other thread.
/// Lines for which the queue has no room are dropped, and counted in a line that follows.
public final class NonBlockingAppender extends AsyncAppender {
    private static final int LINES_MAX = 4_096;

    private long dropped;

    /// Logback sets the appender behind it.
    public NonBlockingAppender() {
        setQueueSize(LINES_MAX);
        setDiscardingThreshold(0);
        setNeverBlock(true);
    }

    /// One at a time, so that a line for which there was room is not dropped all the same.
    @Override
    protected synchronized void put(ILoggingEvent line) {
        var needed = dropped == 0 ? 1 : 2;
        if (getRemainingCapacity() < needed) {
            dropped++;
            return;
        }
        if (dropped > 0) {
            super.put(aboutDropped(dropped));
            dropped = 0;
        }
        super.put(line);
    }

    private ILoggingEvent aboutDropped(long lines) {
        var logger = ((LoggerContext) getContext()).getLogger(NonBlockingAppender.class);
        var message = "{} log lines are missing here, because the output was not read fast enough";
        return new LoggingEvent("", logger, Level.WARN, message, null, new Object[] {lines});
    }
}
