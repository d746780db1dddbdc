package io.balsa.simulator.property.watch;

import io.balsa.wire.etcd.Event;

import java.util.List;

/// Events are ordered by revision, within a response and from one response to the next.
public final class WatchesAreOrdered implements WatchProperty {
    @Override
    public void onEvents(ObservedWatch watch, List<Event> events) {
        var reached = watch.hasSentEvents() ? watch.revision() : 0;
        for (var event : EventId.of(events)) {
            if (event.revision() < reached) {
                watch.fail(this, "shows %s after revision %d".formatted(event, reached));
            }
            reached = event.revision();
        }
    }
}
