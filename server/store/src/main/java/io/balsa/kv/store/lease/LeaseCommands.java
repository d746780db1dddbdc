package io.balsa.kv.store.lease;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.mvcc.MvccStore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/// Carries out the commands for leases that have no [KvStore#problem].
final class LeaseCommands {
    private final MvccStore store;
    private final int endedKeysMax;
    private final IntSupplier version;

    /// @param endedKeysMax see [KvStore#ENDED_KEYS_MAX]
    /// @param version that of the group
    LeaseCommands(MvccStore store, int endedKeysMax, IntSupplier version) {
        this.store = store;
        this.endedKeysMax = endedKeysMax;
        this.version = version;
    }

    KvResult grant(long id, long ttlMillis, long index) {
        store.leases().set(Lease.granted(id, ttlMillis, index));
        return new LeaseResult(store.revision(), List.of(ttlMillis));
    }

    KvResult revoke(long id) {
        var lease = requireNonNull(store.leases().get(id));
        new Ending().end(lease);
        var ttlMillis = store.leases().get(id) == null ? 0 : lease.ttlMillis();
        return new LeaseResult(store.revision(), List.of(ttlMillis));
    }

    /// The ends of leases in one command, which share its limits.
    private final class Ending {
        private int keysLeft = endedKeysMax;
        private long bytesLeft =
                version.getAsInt() < KvStore.ENDED_BYTES_VERSION
                        ? Long.MAX_VALUE
                        : Lease.ENDED_BYTES_MAX;

        void end(Lease lease) {
            var before = store.latest().bytes();
            keysLeft -= store.revoke(lease, keysLeft, bytesLeft);
            bytesLeft -= before - store.latest().bytes();
            store.commit();
        }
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
        var ending = new Ending();
        for (var time : times) {
            var lease = store.leases().get(time.id());
            if (lease == null || lease.renewals() != time.renewals()) {
                continue;
            }
            if (time.millis() <= 0) {
                ending.end(lease);
            } else if (!lease.hasEnded()) {
                store.leases().set(lease.withRemaining(time.millis()));
            }
        }
        return new LeaseResult(store.revision(), List.of());
    }
}
