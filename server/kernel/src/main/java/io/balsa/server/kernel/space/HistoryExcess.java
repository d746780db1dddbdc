package io.balsa.server.kernel.space;

import io.balsa.kv.store.KvStore;

/// How much history must go so that the store stays below its quota. This applies where the
/// operator has chosen no retention.
///
/// History may fill the store to 80% of each limit, which is below the level that degrades the
/// cluster's health, and always take 5%. If live data leaves it less than a tenth, nothing is
/// compacted: the store is too small, and `NOSPACE` says so.
final class HistoryExcess {
    private static final double FILLED_MAX = 0.8;
    private static final double HISTORY_MIN = 0.05;
    private static final double LIVE_MAX = 0.9;

    /// A step frees this share of the history beyond the excess, so that the next is not due at
    /// once.
    private static final double STEP = 0.1;

    private HistoryExcess() {}

    /// The revision to compact at; 0 if the history fits. Call it on the apply thread.
    static long target(KvStore store) {
        var space = store.space();
        var quota = space.quota();
        var share =
                Math.max(
                        share(space.sizeBytes(), space.historyBytes(), quota.bytes()),
                        share(space.indexBytes(), space.historyIndexBytes(), quota.indexBytes()));
        return share == 0 ? 0 : space.revisionThatFrees(share);
    }

    /// The share of the history to drop for one limit, from 0 to 1.
    ///
    /// @param limitBytes 0 for none
    private static double share(long usedBytes, long historyBytes, long limitBytes) {
        var liveBytes = usedBytes - historyBytes;
        var allowed = Math.max(FILLED_MAX * limitBytes - liveBytes, HISTORY_MIN * limitBytes);
        return limitBytes == 0 || liveBytes > LIVE_MAX * limitBytes || historyBytes <= allowed
                ? 0
                : Math.min(1, 1 - allowed / historyBytes + STEP);
    }
}
