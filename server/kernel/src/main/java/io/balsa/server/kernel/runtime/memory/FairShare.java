package io.balsa.server.kernel.runtime.memory;

/// The one rule by which clients share what cannot be taken back from them.
///
/// A client may have a fraction of what the others leave, and the less they leave, the smaller the
/// fraction: `left / (left + total / 6)`. A sole client gets six sevenths. Greedy ones that come
/// after it get 6.6%, 2.4% and 1.3%, and the tenth still gets 0.15%. With a constant fraction, the
/// rest would shrink exponentially, and a handful of clients would leave nothing.
public final class FairShare {
    private static final int HEADROOM_DIVISOR = 6;

    private FairShare() {}

    /// How much of `total` a client may hold.
    public static long of(long total, long heldByOthers) {
        var left = (double) (total - heldByOthers);
        return left <= 0 ? 0 : (long) (left * left / (left + (double) total / HEADROOM_DIVISOR));
    }
}
