package io.balsa.raft.node.monitor;

import io.balsa.raft.RaftException;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.metrics.RaftCounters;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/// Counts what a member does, on all of its lanes.
@SuppressWarnings("EnumOrdinal") // One array keeps the counters of a group in few cache lines.
public final class CounterRecorder {
    private final AtomicLongArray counts = new AtomicLongArray(RaftCounter.values().length);
    private final Map<String, LongAdder> rejections = new ConcurrentHashMap<>();

    /// The limits that can reject requests. Registered up front, so that each metric exists before
    /// its first rejection.
    private static final List<String> LIMITS =
            List.of(
                    "disk",
                    "requestSize",
                    "inboxRequestsMax",
                    "inboxRequestBytesMax",
                    "readsMax",
                    "uncommittedEntriesMax",
                    "uncommittedBytesMax",
                    "unappliedBytesMax",
                    "waitingReadsMax");

    public CounterRecorder() {
        LIMITS.forEach(limit -> rejections.put(limit, new LongAdder()));
    }

    public void count(RaftCounter counter) {
        count(counter, 1);
    }

    public void count(RaftCounter counter, long times) {
        counts.addAndGet(counter.ordinal(), times);
    }

    /// Counts `requests` that failed for `reason`, if that is a limit.
    public void rejected(RaftException reason, int requests) {
        var limit =
                switch (reason) {
                    case RaftException.Overloaded overloaded -> overloaded.limit();
                    case RaftException.TooLarge unused -> "requestSize";
                    case RaftException.DiskFull unused -> "disk";
                    default -> "";
                };
        if (!limit.isEmpty()) {
            rejections.computeIfAbsent(limit, unused -> new LongAdder()).add(requests);
        }
    }

    public RaftCounters counters() {
        var counted = new EnumMap<RaftCounter, Long>(RaftCounter.class);
        for (var counter : RaftCounter.values()) {
            counted.put(counter, counts.get(counter.ordinal()));
        }
        var rejected = new TreeMap<String, Long>();
        rejections.forEach((limit, times) -> rejected.put(limit, times.sum()));
        return new RaftCounters(counted, rejected);
    }
}
