package io.balsa.server.net.limit;

import io.balsa.raft.transport.RateLimitedLog;

import org.slf4j.Logger;

/// Logs unexpected failures, which a client may be able to trigger thousands of times per second:
/// at most one line per kind per minute. Stack traces are logged at debug level.
public final class UnexpectedErrorLog {
    private final Logger log;
    private final RateLimitedLog rateLimitedLog;

    public UnexpectedErrorLog(Logger log) {
        this.log = log;
        this.rateLimitedLog = RateLimitedLog.everyMinute(log);
    }

    /// Logs a failure, unless its kind was just logged.
    ///
    /// @param what what failed
    public void log(String what, Throwable failure) {
        log.debug("{}", what, failure);
        var trace = failure.getStackTrace();
        var location = trace.length == 0 ? "an unknown location" : trace[0].toString();
        rateLimitedLog.warn(
                failure.getClass() + location,
                "%s: %s, at %s (stack trace at debug level)".formatted(what, failure, location));
    }
}
