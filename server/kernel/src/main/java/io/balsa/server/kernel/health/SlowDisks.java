package io.balsa.server.kernel.health;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.health.PeerReports.Known;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;

/// Compares the recent fsyncs of a member with the median of the others'. Neither one long fsync
/// counts, nor disks that are all slow.
final class SlowDisks {
    private static final long P99_MICROS_MIN = 100_000;
    private static final long TOTAL_MICROS_MIN = 2_000_000;
    private static final int FACTOR_MIN = 10;

    private SlowDisks() {}

    /// Null unless the member's disk is slow.
    static @Nullable String describe(MemberId member, Map<MemberId, Known> reports) {
        var fresh = new TreeMap<>(reports);
        fresh.values().removeIf(known -> !known.isFresh());
        var own = fresh.remove(member);
        if (own == null || fresh.isEmpty()) {
            return null;
        }
        var all =
                fresh.values().stream()
                        .map(known -> known.report().getFsyncP99Micros())
                        .sorted()
                        .toList();
        var others = all.get((all.size() - 1) / 2);
        var micros = own.report().getFsyncP99Micros();
        var isSlow =
                micros >= Math.max(P99_MICROS_MIN, FACTOR_MIN * others)
                        && own.report().getFsyncTotalMicros() >= TOTAL_MICROS_MIN;
        return isSlow
                ? "fsync p99 %d ms, the others %d ms"
                        .formatted(micros / 1_000, Math.ceilDiv(others, 1_000))
                : null;
    }
}
