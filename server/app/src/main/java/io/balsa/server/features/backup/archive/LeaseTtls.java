package io.balsa.server.features.backup.archive;

import io.balsa.kv.store.lease.Lease;
import io.balsa.server.service.backup.format.Contents;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/// The TTLs of leases in milliseconds, ordered by id. A lease that is revoked, but has keys left,
/// has 0. Renewals are left out, because a restored lease starts with its full TTL. Immutable. It
/// takes 16 bytes per lease, because a backup holds several at a time.
public final class LeaseTtls {
    public static final LeaseTtls NONE = new LeaseTtls(new long[0], new long[0]);

    private static final long ABSENT = -1;

    private final long[] ids;
    private final long[] ttlMillis;

    private LeaseTtls(long[] ids, long[] ttlMillis) {
        this.ids = ids;
        this.ttlMillis = ttlMillis;
    }

    /// The TTLs of leases that are ordered by id.
    public static LeaseTtls of(List<Lease> leases) {
        return new LeaseTtls(
                leases.stream().mapToLong(Lease::id).toArray(),
                leases.stream()
                        .mapToLong(each -> each.isRevoked() ? 0 : each.ttlMillis())
                        .toArray());
    }

    /// With the leases of `other` that are not revoked, each with the longer TTL.
    public LeaseTtls max(LeaseTtls other) {
        var added = LongStream.of(other.ids).filter(id -> get(id) == ABSENT && other.get(id) > 0);
        var all = LongStream.concat(LongStream.of(ids), added).sorted().toArray();
        return new LeaseTtls(
                all, LongStream.of(all).map(id -> Math.max(get(id), other.get(id))).toArray());
    }

    public boolean isSameAs(LeaseTtls other) {
        return Arrays.equals(ids, other.ids) && Arrays.equals(ttlMillis, other.ttlMillis);
    }

    /// Adds how they differ from `before`.
    public Contents.Builder addChanges(LeaseTtls before, Contents.Builder contents) {
        for (var i = 0; i < ids.length; i++) {
            if (before.get(ids[i]) != ttlMillis[i]) {
                contents.addLeaseIds(ids[i]).addLeaseTtlsMs(ttlMillis[i]);
            }
        }
        LongStream.of(before.ids)
                .filter(id -> get(id) == ABSENT)
                .forEach(contents::addEndedLeaseIds);
        return contents;
    }

    private long get(long id) {
        var index = Arrays.binarySearch(ids, id);
        return index < 0 ? ABSENT : ttlMillis[index];
    }
}
