package io.balsa.kv.store.lease;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.StoreCounters;
import io.balsa.kv.store.model.StoreCounters.Counter;

import java.util.ArrayList;
import java.util.List;

/// Applies lease commands that have passed validation.
public final class LeaseCommands {
    private final LeaseTable leases;
    private final Keys store;
    private final StoreCounters counters;
    private final int revokeKeysMax;

    /// The key space from which revoked leases delete their keys, like etcd's `RangeDeleter`.
    public interface Keys {
        /// The current revision.
        long revision();

        /// Deletes an existing key and detaches it from its lease.
        void deleteKey(Bytes key);

        /// Commits the deletions as one revision.
        void commit();
    }

    /// @param revokeKeysMax maximum number of keys that one command deletes
    public LeaseCommands(LeaseTable leases, Keys store, StoreCounters counters, int revokeKeysMax) {
        this.leases = leases;
        this.store = store;
        this.counters = counters;
        this.revokeKeysMax = revokeKeysMax;
    }

    public KvResult grant(long id, long ttlMillis, long index) {
        leases.set(Lease.granted(id, ttlMillis, index));
        counters.add(Counter.LEASES_GRANTED, 1);
        return new LeaseResult(store.revision(), List.of(ttlMillis));
    }

    public KvResult revoke(long id) {
        var lease = requireNonNull(leases.get(id));
        new Revocation().revoke(lease);
        var ttlMillis = leases.get(id) == null ? 0 : lease.ttlMillis();
        return new LeaseResult(store.revision(), List.of(ttlMillis));
    }

    /// The revocations of one command, which share its limit.
    private final class Revocation {
        private int keysLeft = revokeKeysMax;

        /// Deletes the lease's keys in order, up to the limit. The lease goes with its last key.
        void revoke(Lease lease) {
            var keys = leases.keys(lease.id(), Bytes.EMPTY, keysLeft);
            keys.forEach(store::deleteKey);
            keysLeft -= keys.size();
            counters.add(Counter.DELETES, keys.size());
            counters.addTransaction(keys.size());
            if (leases.nextKey(lease.id(), Bytes.EMPTY) == null) {
                leases.remove(lease.id());
                counters.add(Counter.LEASES_REVOKED, 1);
            } else {
                leases.set(lease.revoked());
            }
            store.commit();
        }
    }

    public KvResult renew(List<Long> ids) {
        var ttlMillis = new ArrayList<Long>(ids.size());
        for (var id : ids) {
            var lease = leases.get(id);
            if (lease == null || lease.isRevoked()) {
                ttlMillis.add(0L);
            } else {
                leases.set(lease.renewed());
                counters.add(Counter.LEASES_RENEWED, 1);
                ttlMillis.add(lease.ttlMillis());
            }
        }
        return new LeaseResult(store.revision(), ttlMillis);
    }

    public KvResult checkpoint(List<Remaining> times) {
        var revocation = new Revocation();
        for (var time : times) {
            var lease = leases.get(time.id());
            if (lease == null || lease.renewals() != time.renewals()) {
                continue;
            }
            if (time.millis() <= 0) {
                counters.add(Counter.LEASES_EXPIRED, lease.isRevoked() ? 0 : 1);
                revocation.revoke(lease);
            } else if (!lease.isRevoked()) {
                leases.set(lease.withRemaining(time.millis()));
            }
        }
        return new LeaseResult(store.revision(), List.of());
    }
}
