package io.balsa.server.kernel.join;

import static io.balsa.base.text.PrintableText.brief;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.text.PrintableText;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.Pacer;
import io.balsa.server.kernel.runtime.Scheduler;

import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/// Writes the requests of members that add themselves to the audit log. Thread-safe.
public final class JoinAudit {
    /// A burst of 100 rejections is logged, and one per second after that.
    private static final long REJECTION_NANOS = SECONDS.toNanos(1);

    private static final int REJECTION_BURST = 100;

    private final Pacer rejections = new Pacer(REJECTION_BURST * REJECTION_NANOS);
    private final AuditSink sink;
    private final Scheduler clock;

    public JoinAudit(AuditSink sink, Scheduler clock) {
        this.sink = sink;
        this.clock = clock;
    }

    /// @param failure null if the member was added
    void record(String caller, String address, @Nullable Throwable failure) {
        var outcome = "allowed";
        if (failure != null) {
            var cause = FailureCauses.of(failure);
            if (cause instanceof RequestFailure known && known.mayHaveBeenApplied()) {
                outcome = "may have been applied: " + cause.getMessage();
            } else if (rejections.tryCharge(this, REJECTION_NANOS, clock.nanoTime())) {
                outcome = "rejected: " + cause.getMessage();
            } else {
                return;
            }
        }
        if (sink.isEnabled(Level.INFO)) {
            var line = "%s: join as %s: %s".formatted(caller, brief(address), brief(outcome));
            sink.write(Level.INFO, PrintableText.of(line));
        }
    }
}
