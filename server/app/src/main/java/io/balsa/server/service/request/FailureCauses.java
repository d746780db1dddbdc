package io.balsa.server.service.request;

import java.util.concurrent.CompletionException;

/// Unwraps the exceptions with which futures fail when one depends on another.
public final class FailureCauses {
    private FailureCauses() {}

    /// The original cause of `failure`.
    public static Throwable of(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }
}
