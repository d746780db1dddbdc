package io.balsa.kv.store.files;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;

import java.util.Arrays;
import java.util.BitSet;

/// The puts in one file that outlive a compaction. Not thread-safe.
final class Survivors {
    private long[] revisions = {};
    private int[] subRevisions = {};
    private int count;

    /// Where the survivors are in their file.
    static final class Places {
        private final BitSet blocks = new BitSet();

        /// Sorted hashes of the addresses. A collision would only keep a dead record.
        private final long[] addresses;

        private Places(int count) {
            addresses = new long[count];
        }

        boolean hasAnyIn(int block) {
            return blocks.get(block);
        }

        boolean contains(ChangeReader record) {
            var address = address(record.revision(), record.subRevision());
            return record.isPut() && Arrays.binarySearch(addresses, address) >= 0;
        }
    }

    void add(KeyValue survivor) {
        if (count == revisions.length) {
            revisions = Arrays.copyOf(revisions, 8 + count + count / 2);
            subRevisions = Arrays.copyOf(subRevisions, revisions.length);
        }
        revisions[count] = survivor.modRevision();
        subRevisions[count++] = survivor.subRevision();
    }

    Places locate(BlockTable table) {
        var places = new Places(count);
        for (var i = 0; i < count; i++) {
            places.blocks.set(table.find(revisions[i], subRevisions[i]));
            places.addresses[i] = address(revisions[i], subRevisions[i]);
        }
        Arrays.sort(places.addresses);
        return places;
    }

    private static long address(long revision, int subRevision) {
        return StateHash.mix(StateHash.mix(0, revision), subRevision);
    }
}
