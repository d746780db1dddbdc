package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.world.Fingerprint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// If two logs contain an entry with the same index and term, then the logs are identical in all
/// entries up through the given index (§5.3; TLA+ `LogMatching`). By induction, it is enough to
/// check that an entry always has the same content and the same entry before it. This also holds
/// between the logs of one member before and after a restart.
public final class LogMatching implements Property {
    private final GroupLogs groupLogs;
    private final Map<EntryId, Seen> seen = new HashMap<>();

    private record Seen(long previousTerm, long fingerprint) {}

    public LogMatching(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onStarted(MemberId member, RecoveredLog recovery, List<Entry> entries) {
        compare(member, entries, recovery.log().previous().term());
    }

    @Override
    public void onWritten(MemberId member, LogWrite write) {
        if (!write.entries().isEmpty()) {
            var first = write.entries().getFirst().id().index();
            compare(member, write.entries(), groupLogs.of(member).onDisk().termAt(first - 1));
        }
    }

    private void compare(MemberId member, List<Entry> entries, long termBefore) {
        var previousTerm = termBefore;
        for (var entry : entries) {
            var here = new Seen(previousTerm, Fingerprint.of(entry));
            var elsewhere = seen.putIfAbsent(entry.id(), here);
            if (elsewhere != null && !elsewhere.equals(here)) {
                throw new Violation(
                        getClass(),
                        "the log of %s differs at or before %s".formatted(member, entry.id()));
            }
            previousTerm = entry.id().term();
        }
    }
}
