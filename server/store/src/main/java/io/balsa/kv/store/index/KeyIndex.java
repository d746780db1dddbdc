package io.balsa.kv.store.index;

import io.balsa.kv.store.index.OrderedKeyValues.LatestKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The latest version of each key, in key order, as a list of sorted runs. Not thread-safe.
///
/// Runs are copy-on-write. A frozen view shares them, and a run from an earlier generation is
/// copied before its first change.
public final class KeyIndex extends SortedRunList {
    private long size;
    private long bytes;
    private long digest;

    /// The run where the latest search ended. A write often follows a read of the same key.
    private int latest;

    /// Incremented by each freeze. Runs of earlier generations are shared and immutable.
    private long generation;

    /// The cached frozen view; null after a change.
    private @Nullable View frozen;

    /// Prefix sums of keys and bytes per run, computed lazily. A transaction may count a thousand
    /// ranges.
    private long[] keysBefore = {};

    private long[] bytesBefore = {};
    private boolean isSummedUp;

    public KeyIndex() {
        super(new ArrayList<>());
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /// A digest of all key-values: the sum of their [StateHash]es. Maintained incrementally.
    public long digest() {
        return digest;
    }

    @Override
    long keysBefore(int index) {
        sumUp();
        return keysBefore[index];
    }

    @Override
    long bytesBefore(int index) {
        sumUp();
        return bytesBefore[index];
    }

    private void sumUp() {
        if (isSummedUp) {
            return;
        }
        if (keysBefore.length < runs.size()) {
            keysBefore = new long[2 * runs.size()];
            bytesBefore = new long[2 * runs.size()];
        }
        for (var i = 1; i < runs.size(); i++) {
            var run = runs.get(i - 1);
            keysBefore[i] = keysBefore[i - 1] + run.size();
            bytesBefore[i] = bytesBefore[i - 1] + run.bytes();
        }
        isSummedUp = true;
    }

    /// Inserts a key-value, replacing any with the same key.
    public void put(KeyValue keyValue) {
        frozen = null;
        isSummedUp = false;
        if (runs.isEmpty()) {
            runs.add(new SortedRun(generation));
        }
        var index = indexOfRun(keyValue.key());
        var run = own(index);
        digest -= run.digest();
        var overwritten = run.put(keyValue);
        digest += run.digest();
        bytes += keyValue.bytes() - (overwritten == null ? 0 : overwritten.bytes());
        size += overwritten == null ? 1 : 0;
        if (run.isFull()) {
            // Split at the end for sequential inserts, as from a snapshot, so that runs stay full.
            var last = run.size() - 1;
            var isAtEnd = index == runs.size() - 1 && run.slot(keyValue.key()) == last;
            runs.add(index + 1, run.split(isAtEnd ? last : run.size() / 2));
        }
    }

    /// Removes the key, if it exists.
    public void remove(Bytes key) {
        if (get(key) != null) {
            var index = indexOfRun(key);
            var slot = runs.get(index).slot(key);
            remove(index, slot, slot + 1);
            join(index + 1);
            join(index);
        }
    }

    /// Runs that lie entirely in the range are dropped without visiting their keys.
    public void removeAll(KeyRange keys) {
        if (keys.isSingle()) {
            remove(keys.key());
            return;
        }
        if (count(keys) == 0) {
            return;
        }
        var first = indexOfRun(keys.key());
        var last = keys.isUnbounded() ? runs.size() - 1 : indexOfRun(keys.end());
        var from = runs.get(first).slot(keys.key());
        var to = keys.isUnbounded() ? runs.get(last).size() : runs.get(last).slot(keys.end());
        if (first == last) {
            remove(first, from, to);
        } else {
            remove(last, 0, to);
            runs.subList(first + 1, last).forEach(this::discount);
            runs.subList(first + 1, last).clear();
            remove(first, from, runs.get(first).size());
        }
        join(first + 1);
        join(first);
    }

    /// Removes the key-values between two slots of a run, and the run itself if it becomes empty.
    private void remove(int index, int from, int to) {
        frozen = null;
        isSummedUp = false;
        var run = runs.get(index);
        if (from == 0 && to == run.size()) {
            discount(run);
            runs.remove(index);
        } else if (from < to) {
            discount(run);
            var rest = own(index);
            rest.remove(from, to);
            size += rest.size();
            bytes += rest.bytes();
            digest += rest.digest();
        }
    }

    private void discount(SortedRun run) {
        size -= run.size();
        bytes -= run.bytes();
        digest -= run.digest();
    }

    /// Merges this run with the one before it if both are small.
    private void join(int index) {
        if (index > 0
                && index < runs.size()
                && runs.get(index - 1).hasCapacityFor(runs.get(index))) {
            own(index - 1).append(runs.get(index));
            runs.remove(index);
        }
    }

    /// A point-in-time view that later changes do not affect. Cheap, and readable on any thread.
    public LatestKeyValues freeze() {
        if (frozen == null) {
            frozen = new View(List.of(runs.toArray(SortedRun[]::new)), size, bytes);
            generation++;
        }
        return frozen;
    }

    public void clear() {
        frozen = null;
        isSummedUp = false;
        runs.clear();
        size = 0;
        bytes = 0;
        digest = 0;
        latest = 0;
    }

    /// The run at `index`, copied first if it is shared.
    private SortedRun own(int index) {
        var run = runs.get(index);
        if (run.generation() != generation) {
            run = run.copy(generation);
            runs.set(index, run);
        }
        return run;
    }

    @Override
    int indexOfRun(Bytes key) {
        if (latest >= runs.size()
                || (latest > 0 && runs.get(latest).isAfter(key))
                || (latest + 1 < runs.size() && !runs.get(latest + 1).isAfter(key))) {
            latest = super.indexOfRun(key);
        }
        return latest;
    }

    private static final class View extends SortedRunList {
        private final long size;
        private final long bytes;

        View(List<SortedRun> runs, long size, long bytes) {
            super(runs);
            this.size = size;
            this.bytes = bytes;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public long bytes() {
            return bytes;
        }
    }
}
