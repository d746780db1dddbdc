package io.balsa.kv.store;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.Command.Remaining;
import io.balsa.kv.store.KvResult.LeaseResult;
import io.balsa.kv.store.mvcc.MvccStore;

import java.util.ArrayList;
import java.util.List;

/// Carries out the commands for leases that have no [KvStore#problem].
final class LeaseCommands {
    private final MvccStore store;
    private final int endedKeysMax;

    /// @param endedKeysMax see [KvStore#ENDED_KEYS_MAX]
    LeaseCommands(MvccStore store, int endedKeysMax) {
        this.store = store;
        this.endedKeysMax = endedKeysMax;
    }

    KvResult grant(long id, long ttlMillis, long index) {
        store.leases().set(Lease.granted(id, ttlMillis, index));
        return new LeaseResult(store.revision(), List.of(ttlMillis));
    }

    KvResult revoke(long id) {
        var lease = requireNonNull(store.leases().get(id));
        end(lease, endedKeysMax);
        var ttlMillis = store.leases().get(id) == null ? 0 : lease.ttlMillis();
        return new LeaseResult(store.revision(), List.of(ttlMillis));
    }

    /// Returns how many keys were deleted.
    private int end(Lease lease, int keysMax) {
        var deleted = store.revoke(lease, keysMax);
        store.commit();
        return deleted;
    }

    KvResult renew(List<Long> ids) {
        var ttlMillis = new ArrayList<Long>(ids.size());
        for (var id : ids) {
            var lease = store.leases().get(id);
            if (lease == null || lease.hasEnded()) {
                ttlMillis.add(0L);
            } else {
                store.leases().set(lease.renewed());
                ttlMillis.add(lease.ttlMillis());
            }
        }
        return new LeaseResult(store.revision(), ttlMillis);
    }

    KvResult checkpoint(List<Remaining> times) {
        var keysMax = endedKeysMax;
        for (var time : times) {
            var lease = store.leases().get(time.id());
            if (lease == null || lease.renewals() != time.renewals()) {
                continue;
            }
            if (time.millis() <= 0) {
                keysMax -= end(lease, keysMax);
            } else if (!lease.hasEnded()) {
                store.leases().set(lease.withRemaining(time.millis()));
            }
        }
        return new LeaseResult(store.revision(), List.of());
    }
}
