package io.balsa.raft.node.loop;

import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.DivergenceCheck;
import io.balsa.raft.node.runtime.Callbacks;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.snapshot.SnapshotLanes;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/// The lanes that work for the event loop, and their shutdown.
///
/// @param link the link to other members
/// @param snapshots null for a member without a snapshot store
record Lanes<R>(
        PeerTransport.Link link,
        Applier<R> applier,
        DivergenceCheck divergence,
        DiskWriter writer,
        LogReader reader,
        @Nullable SnapshotLanes snapshots) {
    /// How long a stopping member waits for its last write, and for the application's code.
    static final long CLOSE_NANOS_MAX = 5_000_000_000L;

    /// How long a stopping member keeps applying committed entries and completing futures.
    static final long APPLY_GRACE_NANOS = 500_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(Lanes.class);

    /// Takes a snapshot after any snapshot in progress. Completes with its last entry.
    CompletableFuture<EntryId> takeSnapshot() {
        return snapshots == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("this member has no snapshot store"))
                : snapshots.take();
    }

    CompletableFuture<EntryId> exportSnapshot(Path archive) {
        return snapshots == null ? takeSnapshot() : snapshots.export(archive);
    }

    CompletableFuture<ByteBuffer> readFile(MemberId from, PeerMessage.BlockRequest request) {
        return snapshots == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("this member has no snapshot store"))
                : snapshots.traffic().read(from, request);
    }

    void fetchSnapshot(MemberId leader, long term, boolean isDamaged) {
        if (snapshots != null) {
            snapshots.traffic().fetch(leader, term, isDamaged);
        }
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

    /// The progress of the snapshot transfer to this member; null if there is none.
    @Nullable SnapshotTransfer transfer(MemberId to) {
        return snapshots == null ? null : snapshots.traffic().progress(to);
    }

    /// Handles a message of a transfer. Called on transport threads.
    void onTransfer(MemberId from, PeerMessage.Transfer message) {
        if (snapshots != null) {
            snapshots.traffic().receive(from, message);
        } else if (message instanceof PeerMessage.SnapshotProbe(var term)) {
            link.send(from, new PeerMessage.SnapshotAck(term, 0, null, 0, true));
        }
    }

    /// Handles another member's digest. Called on transport threads.
    void onDigest(MemberId from, PeerMessage.AppliedDigest digest) {
        divergence.receive(from, digest);
        applier.wake();
    }

    void purge(EntryId through) {
        writer.purge(through);
        if (snapshots != null) {
            snapshots.traffic().onPurged(through.index());
        }
    }

    /// Stops the lanes that run the application's code. Completes when that has returned, maybe
    /// never.
    CompletableFuture<?> closeApplication(NodeRuntime runtime) {
        divergence.close();
        var end = runtime.now() + APPLY_GRACE_NANOS;
        applier.stop(() -> runtime.now() >= end);
        if (snapshots != null) {
            snapshots.stop();
        }
        return Callbacks.runAside(
                runtime::callBack,
                () -> {
                    applier.close();
                    if (snapshots != null) {
                        snapshots.close();
                    }
                });
    }

    /// Stops the lanes that use the log. Returns false if the disk is hung: they then cannot stop,
    /// and the log stays open.
    boolean closeLog() {
        if (!writer.closeWithin(CLOSE_NANOS_MAX)) {
            LOG.error(
                    "the disk is not responding: abandoned {}, which was never acknowledged",
                    writer.current());
            return false;
        }
        reader.close();
        return true;
    }
}
