package io.balsa.server.service.watch;

import io.balsa.server.service.watch.WatchOptions.Filter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;

/// Events that are sent together. All watches of the same keys share them, so they are encoded
/// once, unless they are too large for memory ([#isLarge]).
public final class EventBatch {
    /// More than a delivery and an update of the largest size, so that only a revision that changes
    /// many keys is large.
    static final long ENCODED_BYTES_MAX = 4 << 20;

    /// Up to this size, the events are joined into one array that all watches' responses share.
    private static final int JOINED_BYTES_MAX = 1 << 20;

    /// Only small events are joined: for others, the copy costs more than it saves the responses.
    private static final int JOINED_EVENT_BYTES_MAX = 512;

    /// Two pieces of a large response, and a page of events.
    private static final long PIECES_BYTES = (1 << 20) + SelectedEvents.HEAP_BYTES_MAX;

    private final List<WatchEvent> events;
    private final SharedPin pin;
    private @Nullable Encoding plain;
    private @Nullable Encoding withPrevious;

    // Guarded by this.
    private int holders;
    private Runnable releaseMemory = () -> {};

    /// @param events at least one, ordered by revision
    /// @param pin keeps their values readable during the delivery
    EventBatch(List<WatchEvent> events, SharedPin pin) {
        this.pin = pin;
        this.events = events;
    }

    /// If the batch [#isLarge], any access to the list may read the disk, and only one thread at a
    /// time may use it.
    public List<WatchEvent> events() {
        return events instanceof SelectedEvents onDisk ? onDisk.copy() : events;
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
        return selected.isEmpty() ? null : new EventBatch(selected, pin);
    }

    /// Whether the events must not be [#encoded] all at once. A client that needs their values
    /// calls [#retain], and reads them one by one on another thread.
    ///
    /// @param previous whether to include the previous key-values
    public boolean isLarge(boolean previous) {
        return events instanceof SelectedEvents || encoding(previous).bytes > ENCODED_BYTES_MAX;
    }

    /// About how much memory a client needs to send it: for all events, or for a few pieces.
    long sendingBytes(boolean previous) {
        return isLarge(previous) ? PIECES_BYTES : encoding(previous).bytes;
    }

    /// The memory of a client.
    @FunctionalInterface
    public interface Budget<E extends Exception> {
        /// Returns what releases the bytes, or throws if the budget is exhausted.
        Runnable reserve(long bytes) throws E;
    }

    /// Keeps the values readable until [#release]. Call it from [WatchClient#onEvents]. All clients
    /// of a batch have the same owner, so only the first is charged for its memory.
    public synchronized <E extends Exception> void retain(Budget<E> budget) throws E {
        if (holders == 0) {
            releaseMemory =
                    budget.reserve(
                            events instanceof SelectedEvents
                                    ? SelectedEvents.HEAP_BYTES_MAX
                                    : events.stream().mapToLong(WatchEvent::heapBytes).sum());
        }
        holders++;
        pin.retain();
    }

    /// May be called from any thread.
    public synchronized void release() {
        pin.release();
        if (--holders == 0) {
            releaseMemory.run();
        }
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
        final long bytes;
        int encodedEvents;
        private final boolean previous;
        private @Nullable List<byte[]> encoded;

        Encoding(boolean previous) {
            this.previous = previous;
            var sum = 0L;
            for (var event : events) {
                sum += event.bytes(previous);
            }
            this.bytes = sum;
        }

        List<byte[]> encoded() {
            if (encoded == null && events.size() == 1) {
                encoded = List.of(events.getFirst().encoded(previous));
            } else if (encoded == null) {
                var parts = events.stream().map(event -> event.encoded(previous)).toList();
                var size = parts.stream().mapToLong(part -> part.length).sum();
                var joinedMax =
                        Math.min(JOINED_BYTES_MAX, (long) JOINED_EVENT_BYTES_MAX * parts.size());
                encoded = size > joinedMax ? parts : List.of(join(parts, (int) size));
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
