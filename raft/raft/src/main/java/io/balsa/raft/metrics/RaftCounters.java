package io.balsa.raft.metrics;

import static java.util.Collections.unmodifiableMap;
import static java.util.Collections.unmodifiableSortedMap;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The counters of a member since its start.
///
/// @param counts the value of every [RaftCounter]
/// @param rejections the number of rejected requests by the name of the limit (`requestSize` for
///   requests that are too large, `disk` for a full disk)
public record RaftCounters(Map<RaftCounter, Long> counts, SortedMap<String, Long> rejections) {
    public RaftCounters {
        counts = unmodifiableMap(counts);
        rejections = unmodifiableSortedMap(rejections);
    }

    /// The counters of several members together.
    public static RaftCounters sum(List<RaftCounters> members) {
        var counts = new EnumMap<RaftCounter, Long>(RaftCounter.class);
        var rejections = new TreeMap<String, Long>();
        for (var member : members) {
            member.counts.forEach((counter, count) -> counts.merge(counter, count, Long::sum));
            member.rejections.forEach((limit, count) -> rejections.merge(limit, count, Long::sum));
        }
        return new RaftCounters(counts, rejections);
    }

    public long of(RaftCounter counter) {
        return counts.getOrDefault(counter, 0L);
    }

    /// The number of writes to its disk.
    public long diskWrites() {
        return of(RaftCounter.DISK_WRITES);
    }
}
