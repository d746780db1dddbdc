package io.balsa.simulator.property.watch;

import io.balsa.wire.etcd.Event;

import java.util.List;

/// At any member, a watch begins exactly at its start revision, as long as that is not compacted.
/// So a client whose stream breaks can continue after the last revision that it has seen.
///
/// A watch is cancelled as compacted only if revisions that it has not reached really are.
public final class WatchesAreResumable implements WatchProperty {
    @Override
    public void onEvents(ObservedWatch watch, List<Event> events) {
        if (watch.hasSentEvents()) {
            return;
        }
        var start = watch.firstRevision();
        var first = EventId.of(events.getFirst());
        var skips =
                start >= watch.compactedRevision()
                        && !watch.dueUpTo(first.revision() - 1).isEmpty();
        if (first.revision() < start || skips) {
            watch.fail(this, "starts at revision %d, but first shows %s".formatted(start, first));
        }
    }

    @Override
    public void onCompacted(ObservedWatch watch, long compactedRevision) {
        var next = watch.revision() + 1;
        if (compactedRevision > watch.compactedRevision() || compactedRevision <= next) {
            watch.fail(
                    this,
                    "needs revision %d and is told of a compaction at %d; the last one was at %d"
                            .formatted(next, compactedRevision, watch.compactedRevision()));
        }
    }
}
