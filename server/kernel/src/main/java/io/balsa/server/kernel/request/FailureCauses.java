package io.balsa.server.kernel.request;

import java.util.concurrent.CompletionException;

/// Unwraps the `CompletionException` that dependent futures fail with.
public final class FailureCauses {
    private FailureCauses() {}

    /// The original cause of `failure`.
    public static Throwable of(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }
}
