package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse.Page;

import java.util.List;

/// A wait queue: one key per holder or waiter, ordered by create revision.
///
/// The key is `NAME/LEASE` with the lease id in hexadecimal, as in etcd's own client, or
/// `NAME/read-LEASE` for a reader. Other keys may have the same prefix, including those of the
/// queue `NAME/other`. So a key is an entry only if it is named after the lease to which it is
/// attached.
///
/// @param prefix the name and a slash
/// @param permits the maximum number of concurrent holders
record Queue(Bytes prefix, boolean isReader, int permits) {
    /// A read that found too few entries among other keys is repeated with a limit that is this
    /// many times higher. Paging is not possible, because keys can share a create revision.
    static final int LIMIT_GROWTH = 8;

    private static final String READER = "read-";

    /// Sorts after all lease ids, and before all readers.
    private static final Bytes WRITERS_END = Bytes.of("g");

    Queue {
        if (prefix.size() == 1) {
            throw new IllegalArgumentException("the name is empty");
        }
        if (permits < 1) {
            throw new IllegalArgumentException("%d permits: must be at least 1".formatted(permits));
        }
    }

    static Queue exclusive(String name) {
        return shared(name, 1);
    }

    static Queue shared(String name, int permits) {
        return new Queue(Bytes.of(name + "/"), false, permits);
    }

    static Queue reader(String name) {
        return new Queue(Bytes.of(name + "/"), true, 1);
    }

    /// The key of the entry with this lease.
    Bytes key(long lease) {
        return prefix.concat(Bytes.of((isReader ? READER : "") + Long.toHexString(lease)));
    }

    /// The range of the entries to wait for. Readers wait only for writers.
    KeyRange rivals() {
        return isReader
                ? new KeyRange(prefix, prefix.concat(WRITERS_END))
                : KeyRange.startingWith(prefix);
    }

    /// The entries among keys that have the prefix.
    List<KeyValue> entries(Page page) {
        return page.keyValues().stream().filter(this::contains).toList();
    }

    /// @param keyValue a key that has the prefix
    boolean contains(KeyValue keyValue) {
        return isNamedAfter(keyValue.lease(), keyValue.key().slice(prefix.size()).toString());
    }

    /// Whether a key is an entry of any queue.
    static boolean isEntry(KeyValue keyValue) {
        var key = keyValue.key().toString();
        return isNamedAfter(keyValue.lease(), key.substring(key.lastIndexOf('/') + 1));
    }

    /// Go prints negative ids with a sign, and the Node.js client prints ids in decimal.
    private static boolean isNamedAfter(long lease, String name) {
        return lease != 0
                && (name.equals(Long.toHexString(lease))
                        || name.equals(READER + Long.toHexString(lease))
                        || name.equals(Long.toString(lease, 16))
                        || name.equals(Long.toString(lease)));
    }
}
