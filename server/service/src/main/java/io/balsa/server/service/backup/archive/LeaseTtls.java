package io.balsa.server.service.backup.archive;

import io.balsa.kv.store.lease.Lease;

import org.jspecify.annotations.Nullable;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The TTLs of leases in milliseconds, ordered by id. A lease that is revoked, but has keys left,
/// has 0. Immutable. It takes 16 bytes per lease, because a backup holds several at a time.
public final class LeaseTtls extends AbstractMap<Long, Long> {
    public static final LeaseTtls NONE = new LeaseTtls(new long[0], new long[0]);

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

    /// The leases whose ids match.
    LeaseTtls only(LongPredicate isWanted) {
        var wanted = LongStream.of(ids).filter(isWanted).toArray();
        return new LeaseTtls(
                wanted, LongStream.of(wanted).map(id -> getOrDefault(id, 0L)).toArray());
    }

    /// With the leases of `other` that are not revoked, each with the longer TTL.
    public LeaseTtls max(LeaseTtls other) {
        var added =
                LongStream.of(other.ids)
                        .filter(id -> !containsKey(id) && other.getOrDefault(id, 0L) > 0);
        var all = LongStream.concat(LongStream.of(ids), added).sorted().toArray();
        var longer =
                LongStream.of(all)
                        .map(id -> Math.max(getOrDefault(id, 0L), other.getOrDefault(id, 0L)));
        return new LeaseTtls(all, longer.toArray());
    }

    @Override
    public @Nullable Long get(Object key) {
        var index = key instanceof Long id ? Arrays.binarySearch(ids, id) : -1;
        return index < 0 ? null : ttlMillis[index];
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<Long, Long>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<Long, Long>> iterator() {
                return IntStream.range(0, size())
                        .mapToObj(i -> Map.entry(ids[i], ttlMillis[i]))
                        .iterator();
            }

            @Override
            public int size() {
                return ids.length;
            }
        };
    }
}
