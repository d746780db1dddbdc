package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Blocks on the futures of calls.
public final class BlockingCalls {
    private BlockingCalls() {}

    /// Waits for the response to a read.
    ///
    /// @throws CallFailure if the call fails, or the thread is interrupted
    public static <T> T read(CompletableFuture<T> response) {
        return await(response, false);
    }

    /// Waits for the response to a write.
    ///
    /// @throws CallFailure if the call fails, or the thread is interrupted
    public static <T> T change(CompletableFuture<T> response) {
        return await(response, true);
    }

    private static <T> T await(CompletableFuture<T> response, boolean changes) {
        try {
            return response.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof CallFailure known
                    ? new CallFailure(
                            known.reason(),
                            "" + known.getMessage(),
                            known.mayHaveBeenApplied(),
                            known.leader().orElse(null),
                            known)
                    : new CallFailure(
                            FailureReason.INTERNAL,
                            "" + failure.getCause(),
                            changes,
                            null,
                            failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CallFailure(
                    FailureReason.INTERRUPTED,
                    "interrupted while waiting",
                    changes,
                    null,
                    interrupted);
        }
    }
}
