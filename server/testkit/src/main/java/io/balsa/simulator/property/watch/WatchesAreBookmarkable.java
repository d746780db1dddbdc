package io.balsa.simulator.property.watch;

import io.balsa.wire.etcd.Event;

import java.util.ArrayList;
import java.util.List;

/// A progress notification promises that all events up to its revision have been sent, and so does
/// the header of a response with events. That revision is committed, and never moves a client
/// backwards: not before what the watch has reported, nor before its start.
public final class WatchesAreBookmarkable implements WatchProperty {
    @Override
    public void onProgress(ObservedWatch watch, List<Event> events, long revision) {
        var reached = events.isEmpty() ? watch.revision() : EventId.of(events.getLast()).revision();
        if (revision < reached || revision > watch.latestRevision()) {
            watch.fail(
                    this,
                    "reports revision %d after %d, and the cluster is at %d"
                            .formatted(revision, reached, watch.latestRevision()));
        }
        var missing = new ArrayList<>(EventId.of(watch.dueUpTo(revision)));
        missing.removeAll(EventId.of(events));
        if (!missing.isEmpty()) {
            watch.fail(
                    this,
                    "reports revision %d before it has shown %s".formatted(revision, missing));
        }
    }
}
