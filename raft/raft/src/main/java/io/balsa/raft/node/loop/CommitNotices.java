package io.balsa.raft.node.loop;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.CommitNotice;
import io.balsa.raft.core.Message.ReadIndex;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The event loop's link to other members. While writes follow each other closely, it delays a
/// leader's commit notices so that the commit index can be piggybacked on the next entries: see
/// docs/design/consensus.md. To the protocol, this looks like a slightly slower network. Runs on
/// the event loop only.
final class CommitNotices implements PeerTransport.Link {
    /// How long a notice may wait for the next entries.
    private static final long HOLD_NANOS_MAX = 5_000_000;

    /// Notices wait only after entries have followed this many commits in time. So a writer that
    /// waits for a follower to apply its write is rarely held up.
    private static final int STREAK_MIN = 8;

    private static final long NEVER = Long.MAX_VALUE;

    private final PeerTransport.Link link;
    private final Map<MemberId, CommitNotice> held = new TreeMap<>();

    /// Members that forwarded the command at this index, and whose callers wait for its commit.
    private final Map<MemberId, Long> awaited = new TreeMap<>();

    private long until = NEVER;
    private long deadline = NEVER;

    /// When the first commit was announced that no entries have followed yet.
    private long committedAt = NEVER;

    private int streak;

    // What this iteration has sent or held.
    private boolean hasNotice;
    private boolean hasEntries;

    CommitNotices(PeerTransport.Link link) {
        this.link = link;
    }

    /// The time of the next check.
    long deadline() {
        return deadline;
    }

    @Override
    public void send(MemberId to, PeerMessage message) {
        switch (message) {
            case PeerMessage.Protocol(CommitNotice notice, var unused)
                    when !isAwaited(to, notice) -> {
                held.put(to, notice);
                hasNotice = true;
                return;
            }
            case PeerMessage.Protocol(AppendEntries append, var unused) -> onAppend(to, append);
            case PeerMessage.Protocol(ReadIndex ignored, var unused) -> flush(to);
            case PeerMessage.ProposalAccepted accepted -> awaited.put(to, accepted.first().index());
            case PeerMessage.Activity activity when activity.impliesCommit() -> held.remove(to);
            default -> {}
        }
        link.send(to, message);
    }

    /// Whether a caller on that member waits for this commit. That member completes its callers'
    /// futures itself.
    private boolean isAwaited(MemberId to, CommitNotice notice) {
        var index = awaited.get(to);
        if (index != null && index <= notice.commit()) {
            awaited.remove(to);
        }
        return index != null;
    }

    /// `AppendEntries` carries the commit index too.
    private void onAppend(MemberId to, AppendEntries append) {
        hasEntries = true;
        var notice = held.get(to);
        if (notice != null && notice.commit() <= append.commit()) {
            held.remove(to);
        } else {
            flush(to);
        }
    }

    private void flush(MemberId to) {
        var notice = held.remove(to);
        if (notice != null) {
            link.send(to, PeerMessage.Protocol.withoutEntries(notice));
        }
    }

    /// Called at the end of the iteration that began at `now`. Sends the notices that are due.
    ///
    /// @param isMoreDue whether proposals are about to become entries
    /// @param waitNanos how long notices may wait even without a streak
    void poll(long now, boolean isMoreDue, long waitNanos) {
        countStreak(now);
        var holdNanos = Math.max(HOLD_NANOS_MAX, waitNanos);
        var mayWait = streak >= STREAK_MIN || waitNanos > 0;
        until = held.isEmpty() ? NEVER : Math.min(until, now + holdNanos);
        if (!held.isEmpty() && !isMoreDue && (!mayWait || now >= until)) {
            held.forEach(
                    (to, notice) -> link.send(to, PeerMessage.Protocol.withoutEntries(notice)));
            held.clear();
            until = NEVER;
        }
        deadline = isMoreDue ? NEVER : until;
    }

    private void countStreak(long now) {
        if (hasEntries && committedAt != NEVER) {
            streak = now - committedAt < HOLD_NANOS_MAX ? Math.min(streak + 1, STREAK_MIN) : 0;
            committedAt = NEVER;
        }
        if (hasNotice) {
            committedAt = Math.min(committedAt, now);
        }
        hasNotice = false;
        hasEntries = false;
    }

    @Override
    public void removed(Set<MemberId> ids) {
        link.removed(ids);
    }

    @Override
    public void members(SortedMap<MemberId, String> addresses) {
        link.members(addresses);
    }

    @Override
    public void close() {
        link.close();
    }
}
