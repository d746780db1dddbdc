package io.balsa.raft.testkit.property;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Local reads of a running member are monotonic, and never show uncommitted data (Raft thesis §6.4
/// calls them stale, not wrong).
public final class LocalReadsAreMonotonic implements Property {
    private final GroupLogs groupLogs;
    private final Map<MemberId, Long> seen = new HashMap<>();

    public LocalReadsAreMonotonic(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onStarted(MemberId member, RecoveredLog recovery, List<Entry> entries) {
        seen.remove(member);
    }

    /// `member` serves a local read, and reports `applied` as its applied index.
    public void checkRead(MemberId member, long applied) {
        var before = seen.merge(member, applied, Math::max);
        if (applied < before) {
            throw new Violation(
                    getClass(),
                    "%s serves a read at applied index %d after one at %d"
                            .formatted(member, applied, before));
        }
        if (applied > groupLogs.committed().lastIndex()) {
            throw new Violation(
                    getClass(),
                    "%s serves a read at applied index %d, but only %d is committed"
                            .formatted(member, applied, groupLogs.committed().lastIndex()));
        }
    }
}
