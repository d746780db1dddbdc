package io.balsa.raft.node.loop;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.CommitNotice;
import io.balsa.raft.core.Message.ReadIndex;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.Transport;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// The event loop's link to other members. It delays a leader's commit notices so that the commit
/// index can be piggybacked on the next entries: see docs/decisions/0015. To the protocol, this
/// looks like a slightly slower network. Runs on the event loop only, unless stated otherwise.
final class CommitNotices implements Transport.Link {
    /// How long a notice may wait for the next proposals of the leader's own callers.
    private static final long HOLD_NANOS_MAX = 250_000;

    private final Transport.Link link;
    private final LongSupplier completedIndex;
    private final Map<MemberId, CommitNotice> held = new TreeMap<>();

    /// Members that forwarded the command at this index, and whose callers wait for its commit.
    private final Map<MemberId, Long> awaited = new TreeMap<>();

    private volatile boolean isHolding;
    private long until = Long.MAX_VALUE;
    private long deadline = Long.MAX_VALUE;

    /// @param completedIndex the index up to which local callers' futures are complete
    CommitNotices(Transport.Link link, LongSupplier completedIndex) {
        this.link = link;
        this.completedIndex = completedIndex;
    }

    /// Whether a notice is held until more is applied. Can be called on any thread.
    boolean isHolding() {
        return isHolding;
    }

    /// The time of the next check.
    long deadline() {
        return deadline;
    }

    @Override
    public void send(MemberId to, PeerMessage message) {
        switch (message) {
            case PeerMessage.Protocol(CommitNotice notice, _) when !isAwaited(to, notice) -> {
                held.put(to, notice);
                return;
            }
            case PeerMessage.Protocol(AppendEntries append, _) -> onAppend(to, append);
            case PeerMessage.Protocol(ReadIndex _, _) -> flush(to);
            case PeerMessage.ProposalAccepted(_, var first) -> awaited.put(to, first.index());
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
    void poll(long now, boolean isMoreDue) {
        if (held.isEmpty()) {
            until = Long.MAX_VALUE;
        } else {
            until = Math.min(until, now + HOLD_NANOS_MAX);
            isHolding = true; // Set before reading the completed index; the apply lane does the
            // reverse.
            if (!isMoreDue && (now >= until || isAllCompleted())) {
                held.forEach(
                        (to, notice) -> link.send(to, PeerMessage.Protocol.withoutEntries(notice)));
                held.clear();
                until = Long.MAX_VALUE;
            }
        }
        isHolding = !held.isEmpty();
        deadline = isMoreDue ? Long.MAX_VALUE : until;
    }

    private boolean isAllCompleted() {
        var completed = completedIndex.getAsLong();
        return held.values().stream().allMatch(notice -> notice.commit() <= completed);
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
