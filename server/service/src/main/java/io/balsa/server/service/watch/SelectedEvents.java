package io.balsa.server.service.watch;

import io.balsa.kv.store.model.PagedChanges;
import io.balsa.server.service.watch.WatchEvent.EventEncoder;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.RandomAccess;
import java.util.TreeMap;

/// The events that a watch wants of a large revision. It holds only where they are, which takes one
/// entry for each operation of the revision at most. See [PagedChanges] for how it may be used.
final class SelectedEvents extends AbstractList<WatchEvent> implements RandomAccess {
    /// Events that take more memory stay on the disk.
    static final long HEAP_BYTES_MAX = 256 << 10;

    private final PagedChanges changes;
    private final EventEncoder encoder;

    /// For the first event of each run of consecutive changes, the index of its change.
    private final NavigableMap<Integer, Integer> runs;

    private int size;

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
        return new SelectedEvents(changes.copy(), encoder, runs, size);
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
