package io.balsa.raft.node.member;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Trigger;
import io.balsa.raft.core.Event;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.loop.Inbox.OperatorRequest;
import io.balsa.raft.node.loop.NodeLifecycle;
import io.balsa.raft.spi.StateFiles;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// The [Trigger] of a [Node]. The server also uses it to repair a member.
public final class NodeTrigger implements Trigger {
    private final NodeLifecycle<?> lifecycle;
    private final OperatorRequest election;
    private final OperatorRequest electionWithPreVote;
    private final OperatorRequest heartbeat;
    private final OperatorRequest purge;
    private final OperatorRequest requirement;
    private volatile EntryId required = EntryId.NONE;
    private final AtomicLong purgeThrough = new AtomicLong();

    NodeTrigger(NodeLifecycle<?> lifecycle) {
        this.lifecycle = lifecycle;
        election = new OperatorRequest(lifecycle.inbox(), () -> new Event.ElectionRequested(false));
        electionWithPreVote =
                new OperatorRequest(lifecycle.inbox(), () -> new Event.ElectionRequested(true));
        heartbeat = new OperatorRequest(lifecycle.inbox(), Event.HeartbeatRequested::new);
        requirement =
                new OperatorRequest(lifecycle.inbox(), () -> new Event.EntryRequired(required));
        purge =
                new OperatorRequest(
                        lifecycle.inbox(),
                        () -> new Event.PurgeRequested(purgeThrough.getAndSet(0)));
    }

    @Override
    public void elect(boolean preVote) {
        (preVote ? electionWithPreVote : election).submit();
    }

    /// Supports no candidate whose log ends before `committed`, including this member, until the
    /// next call. A member whose disk was rolled back cannot tell that by itself, and would help to
    /// elect a leader that lacks committed entries.
    ///
    /// @param committed an entry that another member knows to be committed. While you are still
    ///   asking, pass [io.balsa.raft.model.Ballot#UNKNOWN]: it rules out every candidate until a
    ///   new leader makes contact, or a leader has resent what this member has lost
    public void requireEntry(EntryId committed) {
        required = committed;
        requirement.submit();
    }

    /// Tells a member that has restarted which of its entries are committed. It then applies those
    /// before a snapshot replaces them.
    public void recallCommit(EntryId committed) {
        new OperatorRequest(lifecycle.inbox(), () -> new Event.CommitRecalled(committed)).submit();
    }

    @Override
    public void heartbeat() {
        heartbeat.submit();
    }

    @Override
    public CompletableFuture<EntryId> snapshot() {
        return Callbacks.detach(
                lifecycle.takeSnapshot(), lifecycle.setup().environment().runtime());
    }

    @Override
    public CompletableFuture<EntryId> exportSnapshot(Path archive) {
        return Callbacks.detach(
                lifecycle.exportSnapshot(archive), lifecycle.setup().environment().runtime());
    }

    /// Reads a part of another member's state file ([StateFiles#read]), to repair this member's.
    /// Works between any two members, and needs no leader.
    ///
    /// Completes with the bytes, which are fewer at the end of the file. Fails with an
    /// [java.io.IOException] if that member cannot read them or does not respond. Callbacks must
    /// not block.
    ///
    /// @param bytes at most [StateFiles#BLOCK_BYTES_MAX]
    public CompletableFuture<ByteBuffer> readFile(
            MemberId from, String file, long position, int bytes) {
        if (bytes > StateFiles.BLOCK_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the block is too large: %,d bytes".formatted(bytes));
        }
        return lifecycle.readFile(from, new PeerMessage.BlockRequest(file, position, bytes, false));
    }

    /// Makes a follower request its leader's latest snapshot, although it has the log. It restores
    /// that snapshot if it is beyond its log, or if it is stuck at an earlier entry
    /// (`StateUnavailableException`).
    public void fetchSnapshot() {
        lifecycle.fetchSnapshot(false);
    }

    @Override
    public void purge(long through) {
        purgeThrough.accumulateAndGet(through, Math::max);
        purge.submit();
    }
}
