package io.balsa.raft.node.loop;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.DivergenceCheck;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.snapshot.SnapshotLanes;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;

/// Those who work for the event loop, each on a lane of its own, and their end.
///
/// @param link the way to the others
/// @param snapshots null for a member that has no place for them
record Lanes<R>(
        Transport.Link link,
        Applier<R> applier,
        DivergenceCheck divergence,
        DiskWriter writer,
        LogReader reader,
        @Nullable SnapshotLanes snapshots) {
    /// How long a member that ends waits for its last write.
    private static final long LAST_WRITE_NANOS_MAX = 5_000_000_000L;

    /// How long a member that ends still applies committed entries and answers callers.
    static final long LAST_ANSWERS_NANOS = 500_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    /// Takes a snapshot after any snapshot in progress. Completes with its last entry.
    CompletableFuture<EntryId> takeSnapshot() {
        return snapshots == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("this member has no place for snapshots"))
                : snapshots.take();
    }

    void sendSnapshot(MemberId to, long term) {
        if (snapshots != null) {
            snapshots.traffic().send(to, term);
        }
    }

    void cancelSnapshot(MemberId to) {
        if (snapshots != null) {
            snapshots.traffic().cancel(to);
        }
    }

    /// How far the snapshot for this member has come; null when none is under way.
    @Nullable SnapshotTransfer transfer(MemberId to) {
        return snapshots == null ? null : snapshots.traffic().progress(to);
    }

    /// A message about snapshots has arrived. Called on threads of the transport.
    void hearOfSnapshot(MemberId from, PeerMessage message) {
        if (snapshots != null) {
            snapshots.traffic().hear(from, message);
        } else if (message instanceof PeerMessage.SnapshotChunk(var term, var id, _, _, _, _)) {
            var refused = PeerMessage.SnapshotAck.Outcome.REJECTED;
            link.send(from, new PeerMessage.SnapshotAck(term, id, 0, refused, 0));
        }
    }

    /// Another member has sent its digest. Called on threads of the transport.
    void hearOfDigest(MemberId from, PeerMessage.AppliedDigest digest) {
        divergence.hear(from, digest);
        applier.wake();
    }

    void purge(EntryId through) {
        writer.purge(through);
        if (snapshots != null) {
            snapshots.traffic().onPurged(through.index());
        }
    }

    /// Ends all lanes. Returns false if the disk does not answer: then its lanes cannot end, and
    /// the log stays open.
    boolean close(NodeRuntime runtime) {
        divergence.close();
        var end = runtime.now() + LAST_ANSWERS_NANOS;
        applier.stop(() -> runtime.now() >= end);
        if (snapshots != null) {
            snapshots.stop();
        }
        if (!writer.closeWithin(LAST_WRITE_NANOS_MAX)) {
            LOG.error(
                    "the disk does not answer: {} was given up, and nobody was told that it "
                            + "succeeded",
                    writer.current());
            applier.closeWithin(LAST_WRITE_NANOS_MAX);
            return false;
        }
        reader.close();
        applier.close();
        if (snapshots != null) {
            snapshots.close();
        }
        return true;
    }
}
