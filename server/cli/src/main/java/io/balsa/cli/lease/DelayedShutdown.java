package io.balsa.cli.lease;

import java.util.concurrent.CompletableFuture;

/// Delays JVM shutdown after a signal until the work is finished. Otherwise a child command would
/// keep running, and other clients would have to wait for the lease to expire.
public final class DelayedShutdown {
    private final CompletableFuture<Void> signal = new CompletableFuture<>();
    private final CompletableFuture<Integer> end = new CompletableFuture<>();

    /// Installs the shutdown hook.
    public void begin() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "ending"));
    }

    private void onShutdown() {
        if (!end.isDone()) {
            signal.complete(null);
            Runtime.getRuntime().halt(end.join());
        }
    }

    /// Completes when the process receives a signal.
    public CompletableFuture<Void> signal() {
        return signal;
    }

    /// Marks the work as finished. If there was a signal, the process exits with this code.
    public void end(int exitCode) {
        end.complete(exitCode);
    }
}
