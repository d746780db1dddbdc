package io.balsa.server.kernel.watch;

import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.model.RevisionChanges.PagedChanges;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.RandomAccess;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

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

    /// Whether a previous value has been declared lost. Needs no disk.
    boolean lacksPrevious() {
        return events instanceof SelectedEvents onDisk
                ? onDisk.lacksPrevious
                : events.stream().map(WatchEvent::change).anyMatch(WatchEvent::lacksPrevious);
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

    /// Keeps the values readable until [#release]. Call it from [WatchStream.WatchClient#onEvents].
    /// All clients of a batch have the same owner, so only the first is charged for its memory.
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

    /// A [Pin] that stays open until each of its holders has released it. Thread-safe.
    static final class SharedPin {
        private final Pin pin;
        private final AtomicInteger holders = new AtomicInteger(1);

        SharedPin(Pin pin) {
            this.pin = pin;
        }

        void retain() {
            holders.incrementAndGet();
        }

        /// Each holder calls it once.
        void release() {
            if (holders.decrementAndGet() == 0) {
                pin.close();
            }
        }
    }

    /// The events that a watch wants of a large revision. It holds only where they are, which takes
    /// one entry for each operation of the revision at most. See [PagedChanges] for how it may be
    /// used.
    static final class SelectedEvents extends AbstractList<WatchEvent> implements RandomAccess {
        /// Events that take more memory stay on the disk.
        static final long HEAP_BYTES_MAX = 256 << 10;

        private final PagedChanges changes;
        private final EventEncoder encoder;

        /// For the first event of each run of consecutive changes, the index of its change.
        private final NavigableMap<Integer, Integer> runs;

        private int size;
        private boolean lacksPrevious;

        // While events are selected.
        private final List<WatchEvent> first = new ArrayList<>();
        private long heapBytes;
        private int nextIndex = -1;

        SelectedEvents(PagedChanges changes, EventEncoder encoder) {
            this(changes, encoder, new TreeMap<>(), 0);
        }

        private SelectedEvents(
                PagedChanges changes,
                EventEncoder encoder,
                NavigableMap<Integer, Integer> runs,
                int size) {
            this.changes = changes;
            this.encoder = encoder;
            this.runs = runs;
            this.size = size;
        }

        /// Adds the change at this index, which follows all that were added before.
        void select(int index) {
            if (index != nextIndex) {
                runs.put(size, index);
            }
            nextIndex = index + 1;
            size++;
            lacksPrevious |= WatchEvent.lacksPrevious(changes.get(index));
            if (heapBytes <= HEAP_BYTES_MAX) {
                first.add(get(size - 1));
                heapBytes += first.getLast().heapBytes();
            }
        }

        /// The selected events: a list that needs no disk, or else one like this.
        List<WatchEvent> inMemoryIfFew() {
            return first.size() == size ? first : copy();
        }

        /// The same events for another reader.
        SelectedEvents copy() {
            var copy = new SelectedEvents(changes.copy(), encoder, runs, size);
            copy.lacksPrevious = lacksPrevious;
            return copy;
        }

        @Override
        public WatchEvent get(int position) {
            var run = runs.floorEntry(position);
            return new WatchEvent(
                    changes.get(run.getValue() + position - run.getKey()), position, encoder);
        }

        @Override
        public int size() {
            return size;
        }
    }
}
