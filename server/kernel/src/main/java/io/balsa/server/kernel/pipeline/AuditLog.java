package io.balsa.server.kernel.pipeline;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.auth.Principal;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.Pacer;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Logs who requested what, from where, and with what outcome. Thread-safe.
///
/// A rejection costs the client nothing, so rejections are rate-limited per owner. Otherwise a
/// flood of them could crowd out the records of changes.
final class AuditLog {
    /// Each owner may log a burst of 1,000 rejections, and 50 per second after that.
    private static final long REJECTION_NANOS = MILLISECONDS.toNanos(20);

    private static final int REJECTION_BURST = 1_000;

    /// A longer description is split across lines, which bounds the memory of queued lines.
    private static final int LINE_CHARACTERS_MAX = 4_000;

    /// Characters beyond this many per description are limited to a million per second per owner.
    private static final int FREE_CHARACTERS = 400;

    private static final long CHARACTER_NANOS = 1_000;

    private final Pacer rejections = new Pacer(REJECTION_BURST * REJECTION_NANOS);
    private final Pacer volume = new Pacer(SECONDS.toNanos(1));
    private final AtomicLong omitted = new AtomicLong();
    private final Scheduler clock;
    private final AuditSink sink;

    AuditLog(AuditSink sink, Scheduler clock) {
        this.sink = sink;
        this.clock = clock;
    }

    /// @param event null for the name of the call's endpoint
    /// @param failure null if the request succeeded
    void record(Call call, @Nullable AuditEvent event, @Nullable Throwable failure) {
        if (!sink.isEnabled(Level.INFO)) {
            return;
        }
        var audit = call.endpoint().audit();
        var isChange = event == null ? audit == EndpointRules.Audit.CHANGE : event.isChange();
        if (failure != null) {
            recordFailure(call, event, FailureCauses.of(failure));
        } else if (isChange) {
            log(Level.INFO, call, describe(call, event), "allowed");
        } else if (audit != EndpointRules.Audit.NONE && sink.isEnabled(Level.DEBUG)) {
            log(Level.DEBUG, call, describe(call, event), "allowed");
        }
    }

    /// For how many nanoseconds a finished request keeps its share of the caller's budget. This
    /// throttles a client with long descriptions before the log has to drop lines.
    long pauseNanos(Call call, @Nullable AuditEvent event) {
        return event != null && isRecorded(event)
                ? volume.pauseNanos(call.owner(), clock.nanoTime())
                : 0;
    }

    private boolean isRecorded(AuditEvent event) {
        return sink.isEnabled(event.isChange() ? Level.INFO : Level.DEBUG);
    }

    private void recordFailure(Call call, @Nullable AuditEvent event, Throwable failure) {
        if (failure instanceof RequestFailure known && known.mayHaveBeenApplied()) {
            log(
                    Level.INFO,
                    call,
                    describe(call, event),
                    "may have been applied: " + known.getMessage());
        } else if (rejections.tryCharge(payer(call, failure), REJECTION_NANOS, clock.nanoTime())) {
            var count = omitted.getAndSet(0);
            if (count > 0) {
                sink.write(
                        Level.INFO,
                        count
                                + " rejected requests were not logged because their clients"
                                + " exceeded the rate limit");
            }
            log(Level.INFO, call, AuditEvent.text(describe(call, event)), outcome(failure));
        } else {
            omitted.incrementAndGet();
        }
    }

    /// Failed logins have their own rate limit, so that other rejections cannot hide them. Password
    /// hashing already bounds their rate.
    private static Object payer(Call call, Throwable failure) {
        return call.endpoint().access() == EndpointRules.Access.LOGIN
                        && !(failure instanceof RequestFailure)
                ? List.of(EndpointRules.Access.LOGIN, call.networkRequester().owner())
                : call.owner();
    }

    /// Formats the description now, so that the apply thread need not when the request completes.
    <T> Request<T> describeAhead(Request<T> request) {
        var event = request.event();
        if (event == null || !isRecorded(event)) {
            return request;
        }
        var description = event.description().get();
        return request.loggedAs(new AuditEvent(event.isChange(), () -> description));
    }

    private static String outcome(Throwable failure) {
        if (failure instanceof RequestFailure known) {
            if (known.outcome() != RequestFailure.Outcome.REJECTED) {
                return "failed: " + known.getMessage();
            }
            if (known.reason() == Reason.INVALID && RequestFailure.problem(known) == null) {
                return "rejected: invalid request"; // The message may quote a value.
            }
        }
        return "rejected: " + AuditEvent.text(String.valueOf(failure.getMessage()));
    }

    private static String describe(Call call, @Nullable AuditEvent event) {
        return event == null ? call.endpoint().name() : event.description().get();
    }

    private void log(Level level, Call call, String what, String outcome) {
        if (what.length() > FREE_CHARACTERS) {
            var cost = (what.length() - FREE_CHARACTERS) * CHARACTER_NANOS;
            var _ = volume.charge(call.owner(), cost, clock.nanoTime());
        }
        var user = call.principal() instanceof Principal.User(var name, _) ? name : "anonymous";
        var address = call.address();
        var from =
                address == null ? "an unknown address" : address.toString().replaceFirst("^/", "");
        for (var start = 0; start < what.length(); start += LINE_CHARACTERS_MAX) {
            var end = Math.min(what.length(), start + LINE_CHARACTERS_MAX);
            var part =
                    (start > 0 ? "… " : "")
                            + what.substring(start, end)
                            + (end < what.length() ? " …" : "");
            sink.write(level, user + " at " + from + ": " + part + ": " + outcome);
        }
    }
}
