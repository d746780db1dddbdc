package io.balsa.client.recipes;

import com.google.protobuf.ByteString;

import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.RangeQuery.SortBy;

/// Where those who want something line up: each with a key, in the order in which the keys were
/// created.
///
/// @param own the beginning of the keys that are added to the queue
/// @param ahead the beginning of the keys to wait for
/// @param permits how many may hold it at a time
record Queue(String own, String ahead, int permits) {
    Queue {
        if (permits < 1) {
            throw new IllegalArgumentException("%d permits: there must be one".formatted(permits));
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

    /// Readers wait for writers alone.
    static Queue reader(String name) {
        return new Queue(exclusive(name).own + "read/", name + "/write/", 1);
    }

    static Queue writer(String name) {
        return new Queue(exclusive(name).own + "write/", name + "/", 1);
    }

    /// The key of whoever has this lease, named as by etcd's own client.
    ByteString key(long lease) {
        return ByteString.copyFromUtf8(own + Long.toHexString(lease));
    }

    /// Reads the keys to wait for, as many as it takes to know that they are too many. The latest
    /// come first: who holds an exclusive lock then waits for one key, and not for all before it.
    RangeQuery predecessors() {
        return RangeQuery.of(KeyRange.startingWith(ahead))
                .with(RangeQuery.Content.KEYS)
                .descending(SortBy.CREATE_REVISION)
                .limit(permits);
    }
}
