package io.balsa.server.main.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;

/// Writes log lines on its own thread, so that blocked output blocks no other thread. When the
/// queue is full, lines are dropped, and a later line reports how many.
public final class NonBlockingAppender extends AsyncAppender {
    private static final int LINES_MAX = 4_096;

    private long dropped;

    /// Logback attaches the downstream appender.
    public NonBlockingAppender() {
        setQueueSize(LINES_MAX);
        setDiscardingThreshold(0);
        setNeverBlock(true);
    }

    /// Synchronized, so that the capacity check and the insertion are atomic.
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
        var message = "dropped {} log lines, because the output was not read fast enough";
        return new LoggingEvent("", logger, Level.WARN, message, null, new Object[] {lines});
    }
}
