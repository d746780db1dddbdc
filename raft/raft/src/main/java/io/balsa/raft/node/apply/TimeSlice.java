package io.balsa.raft.node.apply;

import io.balsa.base.LaneRuntime;

/// The time that one run of the [Applier] may take before it gives its thread to other groups.
/// Reads have a slice of their own, so that slow commands do not starve them. Confined to the apply
/// lane.
final class TimeSlice {
    private static final long NANOS = 10_000_000;

    /// While entries are fast, the clock is read only once in this many.
    private static final int ENTRIES_PER_CHECK_MAX = 16;

    private final LaneRuntime clock;
    private long end;
    private long checkedAt;
    private int entriesPerCheck = 1;
    private int uncheckedEntries;
    private long readNanos;
    private long readsBegunAt;

    TimeSlice(LaneRuntime clock) {
        this.clock = clock;
    }

    void begin() {
        checkedAt = clock.now();
        end = checkedAt + NANOS;
        readNanos = 0;
    }

    boolean isOverAfterEntry() {
        if (++uncheckedEntries < entriesPerCheck) {
            return false;
        }
        var now = clock.now();
        var isFast = now - checkedAt < NANOS / ENTRIES_PER_CHECK_MAX;
        entriesPerCheck = isFast ? Math.min(2 * entriesPerCheck, ENTRIES_PER_CHECK_MAX) : 1;
        uncheckedEntries = 0;
        checkedAt = now;
        return now >= end;
    }

    void beginReads() {
        readsBegunAt = clock.now() - readNanos;
    }

    void onRead() {
        readNanos = clock.now() - readsBegunAt;
    }

    boolean isOverForReads() {
        return readNanos >= NANOS;
    }
}
