package io.balsa.simulator.property.watch;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.Event;

import java.util.List;

/// Identifies an event: a revision changes a key at most once.
record EventId(long revision, ByteString key) {
    static EventId of(Event event) {
        return new EventId(event.getKv().getModRevision(), event.getKv().getKey());
    }

    static List<EventId> of(List<Event> events) {
        return events.stream().map(EventId::of).toList();
    }

    @Override
    public String toString() {
        return "%s at revision %d".formatted(key.toStringUtf8(), revision);
    }
}
