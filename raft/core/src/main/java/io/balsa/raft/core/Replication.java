package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;

/// Replication on the leader: sends followers the entries that they need, within the limits (§5.3).
final class Replication {
    private final CoreState state;
    private final Followers followers;

    Replication(CoreState state, Followers followers) {
        this.state = state;
        this.followers = followers;
    }

    /// Sends `follower` what it is ready for, with `stamp`.
    void replicate(MemberId member, Progress follower, long stamp) {
        if (!lacksPurged(member, follower)) {
            sendEntries(member, follower, stamp);
        }
    }

    /// Whether `follower` needs purged entries. It is then sent the latest snapshot, unless it was
    /// removed: the snapshot contains data from after its removal.
    private boolean lacksPurged(MemberId member, Progress follower) {
        var base = state.log().base().index();
        if (follower.awaitsSnapshot() && follower.matched() >= base) {
            follower.onCaughtUpWithPurged();
            state.outbox().emit(new Effect.CancelSnapshot(member));
        } else if (follower.wantsEntriesUpTo(base) && !followers.isLeaving(member)) {
            follower.awaitSnapshot();
        }
        if (follower.wantsSnapshot()) {
            follower.onSnapshotRequested(state.now());
            state.outbox().emit(new Effect.SendSnapshot(member, state.term()));
        }
        return follower.next() <= base;
    }

    private void sendEntries(MemberId member, Progress follower, long stamp) {
        var last = followers.lastIndexFor(member);
        while (follower.wantsProbe() || follower.next() <= last) {
            var batch = Batch.startingAt(follower.next(), last, follower.readiness(), state);
            if (!follower.isReadyFor(batch.bytes(), state.config().limits())) {
                return;
            }
            var entries = state.log().slice(follower.next() - 1, batch.lastIndex());
            state.outbox()
                    .send(
                            member,
                            new Message.AppendEntries(
                                    state.term(), entries, state.commit(), stamp));
            follower.onSent(batch.lastIndex(), batch.bytes(), state.now());
            follower.onNotified(state.commit());
        }
    }

    /// The entries of one message.
    private record Batch(long lastIndex, long bytes) {
        static Batch startingAt(long first, long last, Readiness readiness, CoreState state) {
            var limits = state.config().limits();
            var end = Math.min(last, first + limits.messageEntriesMax() - 1);
            var bytesMax = Math.min(limits.messageBytesMax(), readiness.roomBytes());
            var bytes = 0L;
            var index = first;
            while (index <= end) {
                var size = state.log().bytesAt(index);
                if (bytes + size > bytesMax && index > first) {
                    break;
                }
                bytes += size;
                index++;
            }
            return new Batch(index - 1, bytes);
        }
    }
}
