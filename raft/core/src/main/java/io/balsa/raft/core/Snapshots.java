package io.balsa.raft.core;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

/// Accepts snapshots from the leader, and purges the log (§7).
final class Snapshots {
    private final CoreState state;
    private final FollowerReplication followerReplication;
    private EntryId saved;
    private long purgeThrough;

    Snapshots(
            CoreState state,
            FollowerReplication followerReplication,
            @Nullable SnapshotMetadata latest) {
        this.state = state;
        this.followerReplication = followerReplication;
        saved = latest == null ? EntryId.NONE : latest.last();
    }

    /// The last entry of the latest snapshot.
    EntryId latest() {
        var base = state.log().base();
        return base.index() > saved.index() ? base : saved;
    }

    // ---- Purging ----

    /// Purges the entries in the snapshot, except those that are kept for followers that are
    /// slightly behind.
    void onSaved(SnapshotMetadata snapshot) {
        if (snapshot.last().index() > saved.index()) {
            saved = snapshot.last();
            purgeToRetention();
        }
    }

    /// While a snapshot is being sent to a follower, all later entries stay. Otherwise the follower
    /// would need another snapshot at once.
    private void purgeToRetention() {
        if (!(state.roleState() instanceof LeaderState leaderState)
                || !leaderState.followers().awaitSnapshot()) {
            purge(retentionBase(saved.index()));
        }
    }

    /// The index after which the retained entries up to `index` start.
    private long retentionBase(long index) {
        var retention = state.config().options().retention();
        var base = Math.max(state.log().base().index(), index - retention.entriesMax());
        var bytes = 0L;
        var before = Math.min(index, state.log().lastIndex());
        while (before > base) {
            bytes += state.log().bytesAt(before);
            if (bytes > retention.bytesMax()) {
                break;
            }
            before--;
        }
        return before;
    }

    void onPurgeRequested(long through) {
        purge(Math.min(through, saved.index()));
    }

    private void purge(long through) {
        purgeThrough = Math.max(purgeThrough, through);
        purgeWhatIsDurable();
    }

    /// A snapshot may be ahead of this member's disk. The rest is purged once it is written.
    void purgeWhatIsDurable() {
        var index = Math.min(purgeThrough, state.durability().index());
        if (index > state.log().base().index()) {
            state.purge(index);
        }
    }

    // ---- Received snapshots ----

    /// Replaces the whole log by the leader's snapshot, unless the log already contains its last
    /// entry. Committed entries are never undone, and entries that agree with the leader are kept.
    void onReceived(Event.SnapshotReceived received) {
        var snapshot = received.snapshot();
        var last = snapshot.last();
        if (received.term() < state.term()
                || last.term() > received.term()
                || state.ownLogTrust().isIsolated()) {
            discard(snapshot);
            return;
        }
        var followerState = followerReplication.follow(received.from());
        if (last.index() <= state.commit()) {
            discard(snapshot);
        } else if (state.log().contains(last)) {
            discard(snapshot);
            state.commit(last.index());
        } else {
            state.install(snapshot);
        }
        followerState.match(state.commit());
        state.outbox()
                .send(
                        received.from(),
                        new Message.Appended(
                                state.term(),
                                state.commit(),
                                Message.NO_STAMP,
                                state.unprovenId(),
                                state.readiness()));
    }

    private void discard(SnapshotMetadata snapshot) {
        state.outbox().emit(new Effect.DiscardSnapshot(snapshot));
    }

    // ---- Sending ----

    void onFailed(MemberId to) {
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.onSnapshotFailed(to);
            purgeToRetention();
        }
    }
}
