package io.balsa.server.service.watch;

import io.balsa.kv.store.model.WorkLimits;

import java.util.concurrent.TimeUnit;

/// Limits of watches.
///
/// @param heapBytesMax memory for all watches; each needs about 300 bytes and its keys. One owner
///   gets at most half
/// @param connectionWatchesMax watches on one connection
/// @param responseBytesMax what a watch shows at once, about: one that would have to show more of
///   one revision ends
/// @param silenceNanosMax how long a watch is silent that has nothing to show, if its client wants
///   to know now and then how far it is
public record WatchLimits(
        long heapBytesMax, int connectionWatchesMax, long responseBytesMax, long silenceNanosMax) {
    public static final int HEAP_PERCENT = 10;

    /// The silence is that of etcd.
    public static final WatchLimits DEFAULT =
            new WatchLimits(
                    ofHeap(HEAP_PERCENT),
                    200_000,
                    WorkLimits.DEFAULT.responseBytesMax(),
                    TimeUnit.MINUTES.toNanos(10));

    /// A share of what Java may use at most.
    public static long ofHeap(int percent) {
        return Runtime.getRuntime().maxMemory() / 100 * percent;
    }
}
