package io.balsa.server.api.etcd;

import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.api.etcd.EtcdResponses.KeyValueEncoding;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.watch.EventBatch;
import io.balsa.server.kernel.watch.WatchEvent;
import io.balsa.server.kernel.watch.Watcher;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.server.port.large.LazyMessage.WireFields;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;
import io.balsa.wire.etcd.WatchResponse;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;

/// Builds watch responses. The header of a revision and its events are encoded once for all of
/// them.
///
/// Only the hub's thread uses it.
public final class WatchResponses {
    private static final byte[] IS_FRAGMENT = bytes(WatchResponse.newBuilder().setFragment(true));

    private final ResponseHeaders headers;
    private final LongSupplier term;
    private final int fragmentBytesMax;

    // The latest header.
    private long headerRevision;
    private long headerTerm = -1;
    private byte[] header = {};

    /// @param term this member's term
    /// @param fragmentBytesMax larger responses are fragmented, if the client allows it
    WatchResponses(ResponseHeaders headers, LongSupplier term, int fragmentBytesMax) {
        this.headers = headers;
        this.term = term;
        this.fragmentBytesMax = fragmentBytesMax;
    }

    /// Encodes an event for sharing between responses.
    ///
    /// @param previous whether to include the previous key-value
    public static byte[] encode(KeyChange change, boolean previous) {
        var size = KeyValueEncoding.eventSize(change, previous);
        var target =
                ByteBuffer.allocate((int) WireFields.size(WatchResponse.EVENTS_FIELD_NUMBER, size));
        WireFields.putLength(target, WatchResponse.EVENTS_FIELD_NUMBER, size);
        KeyValueEncoding.putEvent(target, change, previous);
        return target.array();
    }

    private static Event event(KeyChange change, boolean previous) {
        var event = Event.newBuilder().setKv(EtcdMessages.keyValue(change.keyValue()));
        if (change.isDelete()) {
            event.setType(EventType.DELETE);
        }
        var before = change.previous();
        if (previous && before != null) {
            event.setPrevKv(EtcdMessages.keyValue(before));
        }
        return event.build();
    }

    /// The same event, with its size computed without reading its values.
    private static LazyMessage lazyEvent(KeyChange change, boolean previous) {
        return new LazyMessage.Leaf(
                KeyValueEncoding.eventSize(change, previous),
                () -> event(change, previous),
                target -> KeyValueEncoding.putEvent(target, change, previous));
    }

    /// A response without events.
    ///
    /// @param revision the store revision
    EncodedResponse of(long revision, WatchResponse.Builder response) {
        return new EncodedResponse(List.of(header(revision), bytes(response)));
    }

    /// A response with events, or several if they are large and the client allows fragments.
    ///
    /// @param revision the watch has now sent everything up to this revision
    List<EncodedResponse> of(long revision, Watcher watcher, EventBatch events) {
        var options = watcher.options();
        var begin = List.of(header(revision), id(watcher.id()));
        var whole = response(begin, events.encoded(options.previous()));
        return options.fragments() && whole.size() > fragmentBytesMax
                ? fragments(begin, events.events(), options.previous())
                : List.of(whole);
    }

    private List<EncodedResponse> fragments(
            List<byte[]> begin, List<WatchEvent> events, boolean previous) {
        var responses = new ArrayList<EncodedResponse>();
        var parts = new ArrayList<>(begin);
        var size = 0L;
        for (var event : events) {
            var encoded = event.encoded(previous);
            if (size > 0 && size + encoded.length > fragmentBytesMax) {
                parts.add(IS_FRAGMENT);
                responses.add(new EncodedResponse(parts));
                parts = new ArrayList<>(begin);
                size = 0;
            }
            parts.add(encoded);
            size += encoded.length;
        }
        responses.add(new EncodedResponse(parts));
        return responses;
    }

    /// Like [#of(long, Watcher, EventBatch)], for a large batch. Another thread may iterate.
    Iterator<LazyMessage> ofLarge(long revision, Watcher watcher, EventBatch events) {
        var head =
                WatchResponse.newBuilder()
                        .setHeader(headers.of(term.getAsLong(), revision))
                        .setWatchId(watcher.id());
        var options = watcher.options();
        var bytesMax = options.fragments() ? fragmentBytesMax : Long.MAX_VALUE;
        return new Fragments(head, events.events(), options.previous(), bytesMax);
    }

    /// Splits events into responses of at most `bytesMax`, with at least one event each.
    private static final class Fragments implements Iterator<LazyMessage> {
        private final WatchResponse.Builder head;
        private final List<WatchEvent> events;
        private final boolean previous;
        private final long bytesMax;
        private int end;

        Fragments(
                WatchResponse.Builder head,
                List<WatchEvent> events,
                boolean previous,
                long bytesMax) {
            this.head = head;
            this.events = events;
            this.previous = previous;
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean hasNext() {
            return end < events.size();
        }

        @Override
        public LazyMessage next() {
            var from = end;
            var bytes = size(events.get(end++));
            while (hasNext() && (bytes += size(events.get(end))) <= bytesMax) {
                end++;
            }
            return LazyMessage.of(
                    head.setFragment(hasNext()).build(),
                    WatchResponse.EVENTS_FIELD_NUMBER,
                    events.subList(from, end),
                    event -> lazyEvent(event.change(), previous));
        }

        private long size(WatchEvent event) {
            return WireFields.size(
                    WatchResponse.EVENTS_FIELD_NUMBER,
                    KeyValueEncoding.eventSize(event.change(), previous));
        }
    }

    private static EncodedResponse response(List<byte[]> begin, List<byte[]> events) {
        var parts = new ArrayList<byte[]>(begin.size() + events.size());
        parts.addAll(begin);
        parts.addAll(events);
        return new EncodedResponse(parts);
    }

    /// Avoids a builder, because this is encoded for every response.
    private static byte[] id(long watchId) {
        var field = WatchResponse.WATCH_ID_FIELD_NUMBER;
        var target = ByteBuffer.allocate(WireFields.numberSize(field, watchId));
        WireFields.putNumber(target, field, watchId);
        return target.array();
    }

    private byte[] header(long revision) {
        var now = term.getAsLong();
        if (revision != headerRevision || now != headerTerm) {
            headerRevision = revision;
            headerTerm = now;
            header = bytes(WatchResponse.newBuilder().setHeader(headers.of(now, revision)));
        }
        return header;
    }

    private static byte[] bytes(WatchResponse.Builder part) {
        return part.build().toByteArray();
    }
}
