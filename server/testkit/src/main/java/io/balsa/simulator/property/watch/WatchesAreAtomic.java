package io.balsa.simulator.property.watch;

import io.balsa.wire.etcd.Event;

import java.util.List;
import java.util.stream.Collectors;

/// A response that has one event of a revision has all events of that revision which match the
/// watch. The fragments of a response count as one, if the client has allowed them.
public final class WatchesAreAtomic implements WatchProperty {
    @Override
    public void onEvents(ObservedWatch watch, List<Event> events) {
        var shown = EventId.of(events);
        var revisions = shown.stream().map(EventId::revision).collect(Collectors.toSet());
        for (var due : EventId.of(watch.dueUpTo(shown.getLast().revision()))) {
            if (revisions.contains(due.revision()) && !shown.contains(due)) {
                watch.fail(this, "shows %s without %s".formatted(shown, due));
            }
        }
    }
}
