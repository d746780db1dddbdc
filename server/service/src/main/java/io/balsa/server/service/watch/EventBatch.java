package io.balsa.server.service.watch;

import io.balsa.server.service.watch.WatchOptions.Filter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;

/// Events that are sent together. All watches of the same keys share them, so they are encoded
/// once.
public final class EventBatch {
    /// Up to this size, the events are joined into one array that all watches' responses share.
    private static final int JOINED_BYTES_MAX = 1 << 20;

    private final List<WatchEvent> events;
    private @Nullable Encoding plain;
    private @Nullable Encoding withPrevious;

    /// @param events at least one, ordered by revision
    EventBatch(List<WatchEvent> events) {
        this.events = events;
    }

    public List<WatchEvent> events() {
        return events;
    }

    /// The events for a watch, or null if it wants none of them.
    ///
    /// @param next the first revision that the watch has not seen
    @Nullable EventBatch select(long next, Filter filter) {
        if (filter == Filter.NOTHING && events.getFirst().revision() >= next) {
            return this;
        }
        var selected =
                events.stream()
                        .filter(event -> event.revision() >= next && filter.passes(event.change()))
                        .toList();
        return selected.isEmpty() ? null : new EventBatch(selected);
    }

    /// The approximate encoded size of the largest revision.
    ///
    /// @param previous whether to include the previous key-values
    long revisionBytesMax(boolean previous) {
        return encoding(previous).revisionBytesMax;
    }

    /// Encodes the next event, so that [#encoded] need not encode them all in one step.
    ///
    /// @param previous whether to include the previous key-values
    /// @return whether more events remain
    boolean encodeNext(boolean previous) {
        var encoding = encoding(previous);
        if (encoding.encodedEvents < events.size()) {
            events.get(encoding.encodedEvents++).encoded(previous);
        }
        return encoding.encodedEvents < events.size();
    }

    /// The encoded events, in order. The bytes must not be modified.
    ///
    /// @param previous whether to include the previous key-values
    public List<byte[]> encoded(boolean previous) {
        return encoding(previous).encoded();
    }

    private Encoding encoding(boolean previous) {
        var encoding = previous ? withPrevious : plain;
        if (encoding == null) {
            encoding = new Encoding(previous);
            if (previous) {
                withPrevious = encoding;
            } else {
                plain = encoding;
            }
        }
        return encoding;
    }

    /// The encoding of the events, with or without the previous key-values.
    private final class Encoding {
        final long revisionBytesMax;
        int encodedEvents;
        private final boolean previous;
        private @Nullable List<byte[]> encoded;

        Encoding(boolean previous) {
            this.previous = previous;
            var max = 0L;
            var revision = 0L;
            var bytes = 0L;
            for (var event : events) {
                if (event.revision() != revision) {
                    revision = event.revision();
                    bytes = 0;
                }
                bytes += event.bytes(previous);
                max = Math.max(max, bytes);
            }
            this.revisionBytesMax = max;
        }

        List<byte[]> encoded() {
            if (encoded == null && events.size() == 1) {
                encoded = List.of(events.getFirst().encoded(previous));
            } else if (encoded == null) {
                var parts = events.stream().map(event -> event.encoded(previous)).toList();
                var bytes = parts.stream().mapToLong(part -> part.length).sum();
                encoded = bytes > JOINED_BYTES_MAX ? parts : List.of(join(parts, (int) bytes));
            }
            return encoded;
        }
    }

    private static byte[] join(List<byte[]> parts, int bytes) {
        var joined = ByteBuffer.allocate(bytes);
        parts.forEach(joined::put);
        return joined.array();
    }
}
