package io.balsa.client;

import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchResponse;

import java.util.List;
import java.util.Optional;

/// A batch of watch events, or a progress notification if it is empty.
///
/// @param revision the watch has delivered every change up to this revision
/// @param changes in revision order; a revision is never split across batches
public record KeyChanges(long revision, List<Change> changes) {
    /// A put or delete event.
    ///
    /// @param current the key-value after the change. For a deletion it has only the key, and the
    ///   revision of the deletion as `modRevision`
    /// @param previous the key-value before the change, if the query requested it and the key
    ///   existed
    public record Change(KeyValue current, Optional<KeyValue> previous) {
        static Change of(Event event) {
            return new Change(
                    KeyValue.of(event.getKv()),
                    event.hasPrevKv()
                            ? Optional.of(KeyValue.of(event.getPrevKv()))
                            : Optional.empty());
        }

        /// Whether this is a delete rather than a put.
        public boolean isDeletion() {
            return current.version() == 0;
        }
    }

    /// etcd puts its latest revision into the header, even if more changes up to it will follow.
    static KeyChanges of(WatchResponse response) {
        var changes = response.getEventsList().stream().map(Change::of).toList();
        var revision =
                changes.isEmpty()
                        ? response.getHeader().getRevision()
                        : changes.get(changes.size() - 1).current().modRevision();
        return new KeyChanges(revision, changes);
    }
}
