package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.RangeQuery.SortBy;

/// A wait queue: one key per waiter, ordered by create revision.
///
/// @param own the prefix of the keys that this waiter adds
/// @param ahead the prefix of the keys to wait for
/// @param permits the maximum number of concurrent holders
record Queue(String own, String ahead, int permits) {
    Queue {
        if (permits < 1) {
            throw new IllegalArgumentException("%d permits: must be at least 1".formatted(permits));
        }
    }

    static Queue exclusive(String name) {
        return shared(name, 1);
    }

    static Queue shared(String name, int permits) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name is empty");
        }
        return new Queue(name + "/", name + "/", permits);
    }

    /// Readers wait only for writers.
    static Queue reader(String name) {
        return new Queue(exclusive(name).own + "read/", name + "/write/", 1);
    }

    static Queue writer(String name) {
        return new Queue(exclusive(name).own + "write/", name + "/", 1);
    }

    /// The key of the waiter with this lease, named as in etcd's own client.
    Bytes key(long lease) {
        return Bytes.of(own + Long.toHexString(lease));
    }

    /// Reads up to `permits` predecessors, enough to know whether to wait. The newest come first,
    /// so a waiter for an exclusive lock watches only its immediate predecessor.
    RangeQuery predecessors() {
        return RangeQuery.of(KeyRange.startingWith(ahead))
                .with(RangeQuery.Content.KEYS)
                .descending(SortBy.CREATE_REVISION)
                .limit(permits);
    }
}
