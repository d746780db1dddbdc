package io.balsa.raft.node.loop;

import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.DivergenceCheck;
import io.balsa.raft.node.snapshot.SnapshotLanes;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;

/// The lanes that work for the event loop, and their shutdown.
///
/// @param link the link to other members
record Lanes<R>(
        PeerTransport.Link link,
        Applier<R> applier,
        DivergenceCheck divergence,
        DiskWriter writer,
        LogReader reader,
        SnapshotLanes snapshots) {
    /// How long a stopping member waits for its last write, and for the application's code.
    static final long CLOSE_NANOS_MAX = 5_000_000_000L;

    /// How long a stopping member keeps applying committed entries and completing futures.
    static final long APPLY_GRACE_NANOS = 500_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(Lanes.class);

    /// Handles another member's digest. Called on transport threads.
    void onDigest(MemberId from, PeerMessage.AppliedDigest digest) {
        divergence.receive(from, digest);
        applier.wake();
    }

    void purge(EntryId through) {
        writer.purge(through);
        snapshots.traffic().onPurged(through.index());
    }

    /// Stops the lanes that run the application's code. Completes when that has returned, maybe
    /// never.
    CompletableFuture<?> closeApplication(LaneRuntime runtime) {
        divergence.close();
        var end = runtime.now() + APPLY_GRACE_NANOS;
        applier.stop(() -> runtime.now() >= end);
        snapshots.stop();
        return Callbacks.runAside(
                runtime::callBack,
                () -> {
                    applier.close();
                    snapshots.close();
                });
    }

    /// Stops the lanes that use the log. Returns false if the disk is hung: they then cannot stop,
    /// and the log stays open.
    boolean closeLog() {
        if (!writer.closeWithin(CLOSE_NANOS_MAX)) {
            LOG.error(
                    "the disk is not responding: abandoned {}, on which no commit relies",
                    writer.current());
            return false;
        }
        reader.close();
        return true;
    }
}
