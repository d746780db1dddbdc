package io.balsa.server.service.backup.archive;

import io.balsa.kv.store.lease.Lease;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// How the leases differ from those at the end of the previous change object. Renewals are left
/// out, because a restored lease starts with its full TTL.
///
/// @param ttlMillis of each lease that is new or has changed; 0 if it is revoked, but has keys left
/// @param isComplete whether `ttlMillis` has all leases, and any others have ended
public record LeaseChanges(SortedMap<Long, Long> ttlMillis, List<Long> ended, boolean isComplete) {
    /// The TTL of each lease, as backups record it.
    public static SortedMap<Long, Long> ttlMillisOf(List<Lease> leases) {
        var ttlMillis = new TreeMap<Long, Long>();
        leases.forEach(each -> ttlMillis.put(each.id(), each.isRevoked() ? 0 : each.ttlMillis()));
        return ttlMillis;
    }

    /// The changes between two results of [#ttlMillisOf].
    ///
    /// @param before null if they are unknown
    public static LeaseChanges between(
            @Nullable SortedMap<Long, Long> before, SortedMap<Long, Long> after) {
        if (before == null) {
            return new LeaseChanges(after, List.of(), true);
        }
        var changed = new TreeMap<>(after);
        changed.entrySet().removeIf(lease -> lease.getValue().equals(before.get(lease.getKey())));
        var ended = before.keySet().stream().filter(id -> !after.containsKey(id)).toList();
        return new LeaseChanges(changed, ended, false);
    }

    /// The leases that are new or have a longer TTL, for an object that ends before the state with
    /// the leases `after`. Its keys may need them, and also those that have ended by then.
    public static LeaseChanges grantedBetween(
            SortedMap<Long, Long> before, SortedMap<Long, Long> after) {
        var granted = new TreeMap<>(after);
        granted.entrySet()
                .removeIf(lease -> lease.getValue() <= before.getOrDefault(lease.getKey(), 0L));
        return new LeaseChanges(granted, List.of(), false);
    }

    public void applyTo(Map<Long, Long> leases) {
        if (isComplete) {
            leases.clear();
        }
        ended.forEach(leases::remove);
        leases.putAll(ttlMillis);
    }
}
