package io.balsa.client;

import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchResponse;

import java.util.List;
import java.util.Optional;

/// Changes of watched keys.
///
/// @param revision the watch has shown every change up to this one
/// @param changes in the order of revisions; all those of a revision together
public record KeyChanges(long revision, List<Change> changes) {
    /// What happened to a key.
    ///
    /// @param current the key after the change. If it was deleted, this has only the key, and as
    ///   `modRevision` the revision of the deletion
    /// @param previous the key before the change, if the query asked for it and there was one
    public record Change(KeyValue current, Optional<KeyValue> previous) {
        static Change of(Event event) {
            return new Change(
                    KeyValue.of(event.getKv()),
                    event.hasPrevKv()
                            ? Optional.of(KeyValue.of(event.getPrevKv()))
                            : Optional.empty());
        }

        /// Was the key deleted, and not written?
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
