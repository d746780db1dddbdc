package io.balsa.client.call;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/// Discards and forwards results.
public final class Results {
    private Results() {}

    /// Discards the result of a call made for its side effect. Java 17 has no unnamed variables.
    public static void ignore(Object result) {}

    /// Completes a future with the outcome of another.
    public static <T> void complete(
            CompletableFuture<T> future, T value, @Nullable Throwable thrown) {
        if (thrown == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(thrown);
        }
    }
}
