package io.balsa.kv.store.lease;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.StateHash;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// All leases and their attached keys.
///
/// It has no clock: the leader detects expiry and proposes it through the log. Not thread-safe.
public final class LeaseTable {
    /// Upper bounds of the memory of a lease, also in the [LeaseClock] and while a snapshot is
    /// restored, and of attaching a key to it. Part of the format.
    public static final long LEASE_BYTES = 400;

    private static final long ATTACHED_KEY_BYTES = 64;

    private final SortedMap<Long, Entry> entries = new TreeMap<>();
    private LeaseListener listener = LeaseListener.NONE;
    private long digest;
    private long attachedKeys;

    private static final class Entry {
        Lease lease;
        NavigableSet<Bytes> keys = NO_KEYS;

        Entry(Lease lease) {
            this.lease = lease;
        }
    }

    /// Most leases have few keys, and new ones have none.
    private static final NavigableSet<Bytes> NO_KEYS =
            Collections.unmodifiableNavigableSet(new TreeSet<>());

    /// Reports all current leases to `listener`, and every later change.
    public void listen(LeaseListener listener) {
        this.listener = listener;
        listener.onRestored(all());
    }

    public @Nullable Lease get(long id) {
        var entry = entries.get(id);
        return entry == null ? null : entry.lease;
    }

    /// All leases, ordered by id.
    public List<Lease> all() {
        return entries.values().stream().map(entry -> entry.lease).toList();
    }

    /// Up to `keysMax` keys of a lease that sort after `after`, in order.
    public List<Bytes> keys(long id, Bytes after, int keysMax) {
        var entry = entries.get(id);
        return entry == null
                ? List.of()
                : entry.keys.tailSet(after, false).stream().limit(keysMax).toList();
    }

    /// The lease's first key at or after `from`, or null.
    public @Nullable Bytes nextKey(long id, Bytes from) {
        var entry = entries.get(id);
        return entry == null ? null : entry.keys.ceiling(from);
    }

    /// Adds a lease, or replaces the one with the same id.
    public void set(Lease lease) {
        var entry = entries.get(lease.id());
        if (entry == null) {
            entries.put(lease.id(), new Entry(lease));
        } else {
            digest -= hash(entry.lease);
            entry.lease = lease;
        }
        digest += hash(lease);
        listener.onUpdated(lease);
    }

    /// Removes a lease whose keys have been deleted.
    void remove(long id) {
        var entry = entries.remove(id);
        if (entry != null) {
            digest -= hash(entry.lease);
            listener.onRemoved(id);
        }
    }

    /// Removes a lease, unless it has keys.
    public void removeIfUnused(long id) {
        if (nextKey(id, Bytes.EMPTY) == null) {
            remove(id);
        }
    }

    /// Moves a key from one lease to another. 0 means no lease.
    public void move(Bytes key, long from, long to) {
        var left = entries.get(from);
        if (left != null && !left.keys.isEmpty() && left.keys.remove(key)) {
            attachedKeys--;
        }
        var joined = entries.get(to);
        if (joined != null) {
            if (joined.keys.isEmpty()) {
                joined.keys = new TreeSet<>();
            }
            attachedKeys += joined.keys.add(key) ? 1 : 0;
        }
    }

    /// Removes all leases without notifying the listener.
    public void clear() {
        entries.clear();
        digest = 0;
        attachedKeys = 0;
    }

    /// Replaces all leases. They have no keys yet.
    public void restore(Collection<Lease> leases) {
        clear();
        for (var lease : leases) {
            entries.put(lease.id(), new Entry(lease));
            digest += hash(lease);
        }
        listener.onRestored(leases);
    }

    /// What counts toward the quota of the heap.
    public long heapBytes() {
        return entries.size() * LEASE_BYTES + attachedKeys * ATTACHED_KEY_BYTES;
    }

    /// A digest of all leases, without their keys. O(1).
    public long digest() {
        return digest;
    }

    private static long hash(Lease lease) {
        var hash = StateHash.mix(lease.id(), lease.ttlMillis());
        return StateHash.mix(StateHash.mix(hash, lease.remainingMillis()), lease.renewals());
    }

    /// Whether the lease exists and is not revoked.
    public boolean isLive(long id) {
        var lease = get(id);
        return lease != null && !lease.isRevoked();
    }

    /// Notified of lease changes on the apply thread. It must not block.
    public interface LeaseListener {
        LeaseListener NONE =
                new LeaseListener() {
                    @Override
                    public void onRestored(Collection<Lease> leases) {}

                    @Override
                    public void onUpdated(Lease lease) {}

                    @Override
                    public void onRemoved(long id) {}
                };

        /// The leases were replaced by these.
        void onRestored(Collection<Lease> leases);

        /// A lease was granted or renewed, or its remaining time was recorded.
        void onUpdated(Lease lease);

        /// A lease was removed after it expired or was revoked.
        void onRemoved(long id);
    }
}
