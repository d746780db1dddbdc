package io.balsa.cli.lease;

import java.util.concurrent.CompletableFuture;

/// Keeps this process alive after a signal until its work is over. Java would end at once: a
/// command that it started would go on, and others would have to wait for the end of a lease.
public final class DelayedShutdown {
    private final CompletableFuture<Void> signal = new CompletableFuture<>();
    private final CompletableFuture<Integer> end = new CompletableFuture<>();

    /// From now on, signals are delayed.
    public void begin() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "ending"));
    }

    private void onShutdown() {
        if (!end.isDone()) {
            signal.complete(null);
            Runtime.getRuntime().halt(end.join());
        }
    }

    /// Completes when the process is to end.
    public CompletableFuture<Void> signal() {
        return signal;
    }

    /// The work is over. If there was a signal, the process ends with this code.
    public void end(int exitCode) {
        end.complete(exitCode);
    }
}
