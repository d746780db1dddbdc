package io.balsa.server.service.lock;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.watch.EventBatch;
import io.balsa.server.service.watch.WatchClient;
import io.balsa.server.service.watch.WatchHub;
import io.balsa.server.service.watch.WatchOptions;
import io.balsa.server.service.watch.WatchOptions.Filter;
import io.balsa.server.service.watch.WatchStream;
import io.balsa.server.service.watch.Watcher;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Notifies a [LockAttempt] once when one of the watched keys was, or may have been, deleted.
final class DeletionWatch implements WatchClient {
    private final LockAttempt attempt;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile @Nullable WatchStream stream;

    DeletionWatch(LockAttempt attempt) {
        this.attempt = attempt;
    }

    /// @param revision the first revision at which a deletion counts
    void start(WatchHub hub, Object owner, List<Bytes> keys, long revision) {
        var opened = hub.open(this, owner, this, _ -> null);
        stream = opened;
        for (var key : keys) {
            opened.create(
                    new WatchOptions(KeyRange.of(key), revision, Filter.PUTS, false, false, false),
                    0);
        }
        if (isClosed.get()) {
            opened.close();
        }
    }

    /// Cancels the watch, unless it has already ended.
    ///
    /// @return whether this call ended it
    boolean end() {
        if (!isClosed.compareAndSet(false, true)) {
            return false;
        }
        var opened = stream;
        if (opened != null) {
            opened.close();
        }
        return true;
    }

    private void notifyAttempt() {
        if (end()) {
            attempt.onDeletion();
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onEvents(Watcher watcher, EventBatch events, long revision) {
        notifyAttempt();
    }

    @Override
    public void onCancelled(long watchId, String reason, long revision) {
        notifyAttempt();
    }

    @Override
    public void onCompacted(long watchId, long compactedRevision) {
        notifyAttempt();
    }

    @Override
    public void onRejected(String reason, long revision) {
        if (end()) {
            attempt.fail(RequestFailure.rejected(Reason.OVERLOADED, reason));
        }
    }

    @Override
    public void onFailed(RequestFailure failure) {
        notifyAttempt();
    }

    @Override
    public void onStopped() {
        if (end()) {
            attempt.onStopped();
        }
    }

    @Override
    public void onCreated(long watchId, long revision) {}

    @Override
    public void onProgress(long watchId, long revision) {}

    @Override
    public void onRequestDone() {}
}
