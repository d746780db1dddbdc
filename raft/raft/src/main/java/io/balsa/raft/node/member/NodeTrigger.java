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

/// The [Trigger] of a [Node]. A managed member also uses it for repairs.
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

    /// See `ManagedMember.requireEntry`.
    public void requireEntry(EntryId committed) {
        required = committed;
        requirement.submit();
    }

    /// See `ManagedMember.recallCommit`.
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

    /// See `ManagedMember.readFile`.
    public CompletableFuture<ByteBuffer> readFile(
            MemberId from, String file, long position, int bytes) {
        if (bytes > StateFiles.BLOCK_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the block is too large: %,d bytes".formatted(bytes));
        }
        return lifecycle.readFile(from, new PeerMessage.BlockRequest(file, position, bytes, false));
    }

    /// See `ManagedMember.fetchSnapshot`.
    public void fetchSnapshot() {
        lifecycle.fetchSnapshot(false);
    }

    @Override
    public void purge(long through) {
        purgeThrough.accumulateAndGet(through, Math::max);
        purge.submit();
    }
}
