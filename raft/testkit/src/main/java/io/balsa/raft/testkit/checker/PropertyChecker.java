package io.balsa.raft.testkit.checker;

import io.balsa.raft.RaftState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// Checks all properties of a group. It updates the [GroupLogs] and forwards every event. It
/// records the first violation, wherever it was thrown.
public final class PropertyChecker {
    private final GroupLogs groupLogs;
    private final List<Property> properties;
    private @Nullable Violation violation;

    public PropertyChecker(GroupLogs groupLogs, List<Property> properties) {
        this.groupLogs = groupLogs;
        this.properties = List.copyOf(properties);
    }

    public GroupLogs groupLogs() {
        return groupLogs;
    }

    public @Nullable Violation violation() {
        return violation;
    }

    /// Throws the violation, if there was one. The code that first caused it may have caught it.
    public void stopAtViolation() {
        if (violation != null) {
            throw violation;
        }
    }

    /// Remembers and throws a violation.
    public void fail(Violation violation) {
        if (this.violation == null) {
            this.violation = violation;
        }
        throw violation;
    }

    /// A member has opened its stores.
    ///
    /// @param snapshot its latest snapshot; null if it has none
    public void onStarted(
            MemberId member,
            RecoveredLog recovery,
            List<Entry> entries,
            @Nullable SnapshotMetadata snapshot) {
        notifyProperties(property -> property.onStarted(member, recovery, entries));
        keep(() -> groupLogs.of(member).start(recovery, snapshot, groupLogs));
    }

    /// A member has lost its disk, and will find an empty one.
    public void onDiskLost(MemberId member) {
        groupLogs.of(member).lose(Ballot.NONE);
        notifyProperties(property -> property.onDiskLost(member));
    }

    /// A member's log was corrupt. The member has replaced it with an empty one, and kept its
    /// ballot.
    public void onLogReplaced(MemberId member, Ballot ballot) {
        groupLogs.of(member).lose(ballot);
    }

    /// A member's log was corrupt. It has kept what was intact, and need not have more.
    public void onLogSalvaged(MemberId member, RecoveredLog found) {
        groupLogs.of(member).salvage(found, groupLogs);
    }

    public void onEvent(MemberId member, Event event) {
        notifyProperties(property -> property.onEvent(member, event));
    }

    public void onEffects(MemberId member, List<Effect> effects) {
        Consumer<EntryId> onDropped =
                id -> notifyProperties(property -> property.onDropped(member, id));
        keep(() -> groupLogs.of(member).take(effects, groupLogs, onDropped));
        for (var effect : effects) {
            switch (effect) {
                case Effect.Commit(var index) -> onCommitKnown(member, index);
                case Effect.Send sent -> onCommitKnown(member, commitIn(sent.message()));
                case Effect.Persist persist ->
                        persist.then()
                                .forEach(send -> onCommitKnown(member, commitIn(send.message())));
                default -> {}
            }
        }
        notifyProperties(property -> property.onEffects(member, effects));
    }

    public void onSent(MemberId from, MemberId to, Message message) {
        notifyProperties(property -> property.onSent(from, to, message));
    }

    /// The commit index in a leader's `message`; 0 in other messages.
    public static long commitIn(Message message) {
        return switch (message) {
            case Message.AppendEntries entries -> entries.commit();
            case Message.Heartbeat heartbeat -> heartbeat.commit();
            case Message.CommitNotice notice -> notice.commit();
            case Message.ReadIndex readIndex -> readIndex.index();
            case Message.RequestPreVote unused -> 0;
            case Message.PreVote unused -> 0;
            case Message.RequestVote unused -> 0;
            case Message.Vote unused -> 0;
            case Message.Appended unused -> 0;
            case Message.Buffered unused -> 0;
            case Message.Conflict unused -> 0;
            case Message.HeartbeatResponse unused -> 0;
            case Message.RequestReadIndex unused -> 0;
            case Message.TimeoutNow unused -> 0;
            case Message.Removed unused -> 0;
            case Message.Isolate unused -> 0;
            case Message.Isolated unused -> 0;
            case Message.Readmit unused -> 0;
            case Message.Proven unused -> 0;
        };
    }

    public void onWriteBegun(MemberId member, LogWrite write) {
        groupLogs.of(member).beginWrite(write);
    }

    public void onWritten(MemberId member, LogWrite write) {
        keep(() -> groupLogs.of(member).endWrite(write, groupLogs));
        notifyProperties(property -> property.onWritten(member, write));
    }

    public void onPurged(MemberId member, EntryId through) {
        notifyProperties(property -> property.onPurged(member, through));
        groupLogs.of(member).purge(through);
    }

    public void onReached(MemberId member, long index, long digest) {
        notifyProperties(property -> property.onReached(member, index, digest));
    }

    public void onRestored(MemberId member, SnapshotMetadata snapshot, long digest) {
        notifyProperties(property -> property.onRestored(member, snapshot, digest));
    }

    public void onApplied(MemberId member, EntryId entry, long fingerprint) {
        notifyProperties(property -> property.onApplied(member, entry, fingerprint));
    }

    public void onAcknowledged(EntryId entry) {
        notifyProperties(property -> property.onAcknowledged(entry));
    }

    public void onState(RaftState state) {
        notifyProperties(property -> property.onState(state));
    }

    private void onCommitKnown(MemberId member, long index) {
        var memberLog = groupLogs.of(member);
        var committed = groupLogs.committed();
        for (var at = memberLog.commitKnown() + 1; at <= index; at++) {
            var entry = memberLog.inMemory().idAt(at);
            if (at > memberLog.inMemory().lastIndex()) {
                fail(new Violation("CommittedStays", member + " lacks the committed " + at));
            } else if (at > committed.lastIndex()) {
                groupLogs.commit(entry, memberLog);
                var inTerm = memberLog.term();
                notifyProperties(property -> property.onCommitted(member, entry, inTerm));
            } else if (!committed.contains(entry)) {
                fail(
                        new Violation(
                                "CommittedStays",
                                "%s commits %s where %s is committed"
                                        .formatted(member, entry, committed.idAt(at))));
            }
        }
        memberLog.knowCommitted(index);
    }

    private void notifyProperties(Consumer<Property> notification) {
        keep(() -> properties.forEach(notification));
    }

    private void keep(Runnable step) {
        try {
            step.run();
        } catch (Violation found) {
            fail(found);
        }
    }
}
