package io.balsa.raft.testkit.property;

import io.balsa.raft.RaftState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.PropertyChecker;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A leader counts replicas only for entries of its own term. Earlier entries are committed
/// together with them (§5.4.2, Figure 8). A local property: its violation leads to overwritten
/// committed entries.
public final class OnlyCurrentTermIsCommittedByCounting implements Property {
    private final GroupLogs groupLogs;
    private final Map<MemberId, Long> known = new HashMap<>();
    private final Map<MemberId, Elected> elected = new HashMap<>();

    /// A leader's first entry, and its commit index before that.
    private record Elected(EntryId first, long commitBefore) {}

    public OnlyCurrentTermIsCommittedByCounting(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onStarted(MemberId member, RecoveredLog recovery, List<Entry> entries) {
        known.remove(member);
        elected.remove(member);
    }

    @Override
    public void onState(RaftState state) {
        known.put(state.member(), state.commitIndex());
    }

    @Override
    public void onEffects(MemberId member, List<Effect> effects) {
        for (var effect : effects) {
            if (effect instanceof Effect.Blank(var first)) {
                elected.put(member, new Elected(first, known.getOrDefault(member, 0L)));
            }
        }
    }

    @Override
    public void onSent(MemberId from, MemberId to, Message message) {
        var leader = elected.get(from);
        if (leader == null || leader.first.term() != message.term()) {
            return;
        }
        var commit = PropertyChecker.commitIn(message);
        if (commit > leader.commitBefore && commit < leader.first.index()) {
            throw new Violation(
                    getClass(),
                    "%s, the leader of term %d, commits %s by counting replicas"
                            .formatted(
                                    from,
                                    message.term(),
                                    groupLogs.of(from).inMemory().idAt(commit)));
        }
    }
}
