package io.balsa.client;

import io.balsa.client.watch.Watch;

import java.util.concurrent.CompletableFuture;

/// A watch on keys. It delivers each change exactly once, in revision order, and never splits a
/// revision. Thread-safe.
///
/// If its member fails, falls silent or loses its leader, the watch resumes on another member. It
/// must be established within the client's timeout. After that, it retries indefinitely.
public final class KeyWatch implements AutoCloseable {
    private final Watch watch;

    KeyWatch(Watch watch) {
        this.watch = watch;
    }

    /// Completes when the watch ends: normally if it was closed, otherwise with a [CallFailure]. On
    /// [FailureReason#COMPACTED] and [FailureReason#CLUSTER_CHANGED], the next changes are not
    /// available: read the keys, and watch from the revision after that response.
    public CompletableFuture<Void> end() {
        return watch.end();
    }

    /// Requests a progress notification. Requests that are pending together may get only one.
    public void requestProgress() {
        watch.requestProgress();
    }

    @Override
    public void close() {
        watch.close();
    }
}
