package io.balsa.server.net;

import io.balsa.raft.transport.RateLimitedLog;

import org.slf4j.Logger;

/// Logs unexpected failures, which a client may be able to cause a thousand times a second: one
/// line for each kind, at most once a minute. Stack traces are logged at the level debug.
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
        var place = trace.length == 0 ? "an unknown place" : trace[0].toString();
        rateLimitedLog.warn(
                failure.getClass() + place,
                "%s: %s, at %s (all of it at the level debug)".formatted(what, failure, place));
    }
}
