package io.balsa.base.text;

import org.slf4j.Logger;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Logs problems that remote parties can trigger at a high rate. Each subject is logged
/// immediately, and then at most once per interval, with the number of suppressed occurrences.
/// Messages are sanitized against log injection.
public final class RateLimitedLog {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int SUBJECTS_MAX = 256;

    private static final class Subject {
        long loggedAt;
        long unlogged;
    }

    private final Logger log;
    private final LongSupplier nanoClock;
    private final long intervalNanos;

    @SuppressWarnings("serial")
    private final Map<String, Subject> subjects =
            new LinkedHashMap<>(16, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Subject> eldest) {
                    return size() > SUBJECTS_MAX;
                }
            };

    public RateLimitedLog(Logger log, LongSupplier nanoClock) {
        this(log, nanoClock, INTERVAL_NANOS);
    }

    private RateLimitedLog(Logger log, LongSupplier nanoClock, long intervalNanos) {
        this.log = log;
        this.nanoClock = nanoClock;
        this.intervalNanos = intervalNanos;
    }

    /// Writes to `log`, at most once a minute for each subject.
    public static RateLimitedLog everyMinute(Logger log) {
        return new RateLimitedLog(log, System::nanoTime, TimeUnit.MINUTES.toNanos(1));
    }

    /// The time on its clock.
    public long nanoTime() {
        return nanoClock.getAsLong();
    }

    public Logger log() {
        return log;
    }

    /// Suppresses `subject` for one interval, because it was just logged elsewhere.
    public synchronized void suppress(String subject) {
        var known = new Subject();
        known.loggedAt = nanoClock.getAsLong();
        subjects.put(subject, known);
    }

    /// Logs `message`, unless `subject` was logged recently. Returns whether it did.
    public synchronized boolean warn(String subject, String message) {
        var now = nanoClock.getAsLong();
        var known = subjects.get(subject);
        if (known == null) {
            known = new Subject();
            subjects.put(subject, known);
        } else if (now - known.loggedAt < intervalNanos) {
            known.unlogged++;
            return false;
        }
        var repeats =
                known.unlogged == 0 ? "" : " (" + known.unlogged + " similar messages suppressed)";
        log.warn("{}{}", PrintableText.of(message), repeats);
        known.loggedAt = now;
        known.unlogged = 0;
        return true;
    }

    /// Logs a bug, which a client may be able to trigger thousands of times per second. Its subject
    /// is where it was thrown, and its stack trace is logged at debug level.
    ///
    /// @param what what failed
    public void unexpected(String what, Throwable failure) {
        log.debug("{}", what, failure);
        var trace = failure.getStackTrace();
        var location = trace.length == 0 ? "an unknown location" : trace[0].toString();
        warn(
                failure.getClass() + location,
                "%s: %s, at %s (stack trace at debug level)".formatted(what, failure, location));
    }

    /// Logs that the problem of `subject` has ended, if it was logged. It is logged at once if it
    /// returns.
    public synchronized void resolve(String subject, String message) {
        if (subjects.remove(subject) != null) {
            log.info("{}", message);
        }
    }
}
