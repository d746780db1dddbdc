package io.balsa.simulator.property.watch;

import io.balsa.wire.etcd.Event;

import java.util.HashSet;
import java.util.List;

/// An event never appears on a watch twice.
public final class WatchesAreUnique implements WatchProperty {
    @Override
    public void onEvents(ObservedWatch watch, List<Event> events) {
        var inResponse = new HashSet<EventId>();
        for (var event : EventId.of(events)) {
            if (watch.hasSent(event) || !inResponse.add(event)) {
                watch.fail(this, "shows %s again".formatted(event));
            }
        }
    }
}
