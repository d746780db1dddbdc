package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletionException;

/// Unwraps the `CompletionException`s of dependent futures.
public final class FailureCauses {
    private FailureCauses() {}

    /// The original cause of a future's failure.
    public static Throwable of(Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null
                ? of(thrown.getCause())
                : thrown;
    }

    /// Whether this is a [CallFailure] after which a retry may succeed.
    public static boolean isTransient(Throwable thrown) {
        return of(thrown) instanceof CallFailure failure && failure.reason().isTransient();
    }

    /// Whether a watch has ended because its next changes no longer exist. Read the keys again.
    public static boolean isLostHistory(Throwable thrown) {
        return isCall(thrown, FailureReason.COMPACTED)
                || isCall(thrown, FailureReason.CLUSTER_CHANGED);
    }

    /// Whether this is a [CallFailure] with this reason.
    public static boolean isCall(Throwable thrown, FailureReason reason) {
        return of(thrown) instanceof CallFailure failure && failure.reason() == reason;
    }

    /// The failure of a call that timed out.
    ///
    /// @param lastError the most informative error from a member so far; null if there was none
    static CallFailure timedOut(@Nullable CallFailure lastError, boolean mayHaveBeenApplied) {
        return new CallFailure(
                FailureReason.TIMED_OUT,
                lastError == null ? "timed out" : "timed out; " + lastError.getMessage(),
                mayHaveBeenApplied,
                lastError == null ? null : lastError.leader().orElse(null),
                lastError);
    }
}
