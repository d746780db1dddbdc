package io.balsa.server.service.watch;

import io.balsa.server.service.request.RequestFailure;

/// Receives the events of a [WatchStream]. All calls come from the hub's thread, and must not
/// block.
public interface WatchClient {
    /// Whether the client can accept more events. After returning false, call [WatchStream#resume]
    /// once it can. Until then it gets no events and none are buffered: the changes stay in the
    /// log.
    boolean isReady();

    /// Like [#isReady], for events that need about this much memory until they are sent.
    default boolean isReadyFor(long bytes) {
        return isReady();
    }

    /// A watch was created. Its events follow.
    ///
    /// @param revision of the store
    void onCreated(long watchId, long revision);

    /// A watch was rejected.
    ///
    /// @param revision of the store
    void onRejected(String reason, long revision);

    /// Receives the next events of a watch: all events of one or more revisions. Their values may
    /// be on the disk, and stay readable until it returns: see also [EventBatch#isLarge].
    ///
    /// @param revision the watch has now sent everything up to this revision
    void onEvents(Watcher watcher, EventBatch events, long revision);

    /// A watch has sent everything up to `revision`.
    ///
    /// @param watchId or [WatchStream#ALL] for every watch of the stream
    void onProgress(long watchId, long revision);

    /// A watch was cancelled.
    ///
    /// @param reason empty if the client requested it
    /// @param revision of the store
    void onCancelled(long watchId, String reason, long revision);

    /// A watch was cancelled because its next changes are compacted.
    ///
    /// @param compactedRevision the first revision that a watch can start at
    void onCompacted(long watchId, long compactedRevision);

    /// The last request is handled. The client may send the next one.
    void onRequestDone();

    /// The stream has ended because its next events cannot be read. Nothing follows.
    void onFailed(RequestFailure failure);

    /// The member is shutting down.
    void onStopped();
}
