package io.balsa.server.service.backup;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.balsa.server.service.request.FailureCauses;

import org.slf4j.Logger;

/// Logs a recurring failure once a minute, and its end. One thread at a time uses it.
final class UploadFailureLog {
    private static final long INTERVAL_NANOS = MINUTES.toNanos(1);

    private final Logger log;
    private final String subject;
    private boolean isFailing;
    private long loggedNanos;

    /// @param subject what is done
    UploadFailureLog(Logger log, String subject) {
        this.log = log;
        this.subject = subject;
    }

    void onFailure(Throwable failure, long nanos) {
        if (!isFailing || nanos - loggedNanos >= INTERVAL_NANOS) {
            isFailing = true;
            loggedNanos = nanos;
            log.warn("cannot {}; retrying: {}", subject, FailureCauses.of(failure).toString());
        }
    }

    void onSuccess() {
        if (isFailing) {
            isFailing = false;
            log.info("can {} again", subject);
        }
    }
}
