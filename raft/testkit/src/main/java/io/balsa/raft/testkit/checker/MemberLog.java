package io.balsa.raft.testkit.checker;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The log and the ballot of one member.
public final class MemberLog {
    private EntryTerms inMemory = new EntryTerms();
    private EntryTerms onDisk = new EntryTerms();
    private EntryTerms onLostDisk = new EntryTerms();
    private final MembershipHistory memberships = new MembershipHistory();
    private Ballot ballotInMemory = Ballot.NONE;
    private Ballot ballotOnDisk = Ballot.NONE;
    private @Nullable LogWrite inProgress;
    private long commitKnown;
    private EntryId base = EntryId.NONE;
    private EntryId purged = EntryId.NONE;

    MemberLog() {}

    /// The log as the member's core knows it.
    public EntryTerms inMemory() {
        return inMemory;
    }

    /// What is certainly on the member's disk.
    public EntryTerms onDisk() {
        return onDisk;
    }

    /// Whether this entry is on the member's current disk, or was on the one that it lost last.
    /// Others may have learned of it then.
    public boolean hasHeld(EntryId entry) {
        return onDisk.contains(entry) || onLostDisk.contains(entry);
    }

    /// The memberships in the log as the member's core knows it.
    public MembershipHistory memberships() {
        return memberships;
    }

    /// The member's term after its last effects.
    public long term() {
        return ballotInMemory.term();
    }

    public Ballot ballotOnDisk() {
        return ballotOnDisk;
    }

    /// The write in progress, of which any part may be on disk.
    public @Nullable LogWrite inProgress() {
        return inProgress;
    }

    /// The highest commit index that the member has reported since its last start.
    public long commitKnown() {
        return commitKnown;
    }

    /// The log on disk begins after this entry or a later one.
    public EntryId base() {
        return base;
    }

    /// The last entry that the member has purged.
    public EntryId purged() {
        return purged;
    }

    /// The log on disk may still begin after `earlier`. A member that restarts within its process
    /// sees purges that are not durable yet.
    public void allowBase(EntryId earlier) {
        base = earlier;
    }

    /// A repair has made the log on disk begin after `entry`.
    public void beginAfter(EntryId entry) {
        base = entry;
        purged = entry;
    }

    /// A snapshot that is ahead of the log replaces it at once.
    void start(RecoveredLog recovery, @Nullable SnapshotMetadata snapshot, GroupLogs groupLogs) {
        base = recovery.log().previous();
        purged = base;
        onDisk = groupLogs.logThrough(base);
        onDisk.append(recovery.log());
        var found = new ArrayList<>(groupLogs.membershipsThrough(base.index()));
        found.addAll(recovery.log().memberships());
        inMemory = new EntryTerms(onDisk);
        if (snapshot != null && !onDisk.contains(snapshot.last())) {
            inMemory = groupLogs.logThrough(snapshot.last());
            memberships.begin(groupLogs.membershipsThrough(snapshot.last().index()));
        } else {
            memberships.begin(found);
        }
        ballotOnDisk = recovery.ballot();
        ballotInMemory = recovery.ballot();
        inProgress = null;
        commitKnown = 0;
    }

    /// @param left the ballot that the member still has
    void lose(Ballot left) {
        onLostDisk = onDisk;
        onDisk = new EntryTerms();
        inMemory = new EntryTerms();
        memberships.begin(List.of());
        ballotInMemory = left;
        ballotOnDisk = left;
        inProgress = null;
        commitKnown = 0;
        base = EntryId.NONE;
        purged = EntryId.NONE;
    }

    /// After corruption, it has found this log, of which nothing is checked.
    void salvage(RecoveredLog found, GroupLogs groupLogs) {
        lose(found.ballot());
        start(found, null, groupLogs);
    }

    void take(List<Effect> effects, GroupLogs groupLogs, Consumer<EntryId> onDropped) {
        memberships.beginEffects();
        for (var effect : effects) {
            if (effect instanceof Effect.Persist persist) {
                if (persist.ballot() != null) {
                    ballotInMemory = persist.ballot();
                }
                if (persist.snapshot() != null) {
                    install(persist.snapshot().last(), groupLogs, onDropped);
                }
                if (persist.log() != null) {
                    take(persist.log().entries(), onDropped);
                }
            }
        }
    }

    private void install(EntryId last, GroupLogs groupLogs, Consumer<EntryId> onDropped) {
        drop(last.index(), onDropped);
        inMemory = groupLogs.logThrough(last);
        memberships.replace(groupLogs.membershipsThrough(last.index()));
    }

    private void drop(long kept, Consumer<EntryId> onDropped) {
        for (var index = inMemory.lastIndex(); index > kept; index--) {
            onDropped.accept(inMemory.idAt(index));
        }
    }

    private void take(LogSlice entries, Consumer<EntryId> onDropped) {
        var kept = entries.previous().index();
        drop(kept, onDropped);
        inMemory.truncateAfter(kept);
        inMemory.append(entries);
        memberships.truncateAfter(kept);
        memberships.append(entries.memberships());
    }

    void beginWrite(LogWrite write) {
        inProgress = write;
    }

    void purge(EntryId through) {
        if (through.index() > purged.index()) {
            purged = through;
        }
    }

    void endWrite(LogWrite write, GroupLogs groupLogs) {
        inProgress = null;
        if (write.ballot() != null) {
            ballotOnDisk = write.ballot();
        }
        var reset = write.reset();
        if (reset != null) {
            onDisk = groupLogs.logThrough(reset);
            base = reset;
            purged = reset;
        }
        onDisk.truncateAfter(write.keepThrough());
        write.entries().forEach(entry -> onDisk.append(entry.id().term()));
    }

    void knowCommitted(long index) {
        commitKnown = Math.max(commitKnown, index);
    }
}
