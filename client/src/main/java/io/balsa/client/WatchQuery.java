package io.balsa.client;

import io.balsa.wire.etcd.WatchCreateRequest;

/// The changes to watch.
///
/// @param startRevision the first revision; 0 for the next one
/// @param content the parts of each change to return
public record WatchQuery(KeyRange keys, long startRevision, Content content) {
    /// The parts of each change.
    public enum Content {
        /// The key-value after the change.
        CHANGE,
        /// Also the key-value before the change.
        CHANGE_AND_PREVIOUS
    }

    /// All changes of these keys from now on.
    public static WatchQuery of(KeyRange keys) {
        return new WatchQuery(keys, 0, Content.CHANGE);
    }

    /// A copy that starts at this revision.
    public WatchQuery from(long revision) {
        return new WatchQuery(keys, revision, content);
    }

    /// A copy that includes the previous key-value of each change.
    public WatchQuery withPrevious() {
        return new WatchQuery(keys, startRevision, Content.CHANGE_AND_PREVIOUS);
    }

    WatchCreateRequest toProto() {
        return WatchCreateRequest.newBuilder()
                .setKey(keys.first().toProto())
                .setRangeEnd(keys.end().toProto())
                .setStartRevision(startRevision)
                .setPrevKv(content == Content.CHANGE_AND_PREVIOUS)
                .setProgressNotify(true)
                .build();
    }
}
