package io.balsa.server.telemetry.metrics.etcd;

import static io.balsa.server.telemetry.metrics.etcd.Distribution.seconds;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.metrics.Histogram;
import io.balsa.raft.node.metrics.SnapshotSave;
import io.balsa.raft.node.metrics.TransferStep;
import io.balsa.server.telemetry.metrics.etcd.Exposition.Labels;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// Observes the snapshots that a member takes, sends, receives and restores. These events are rare,
/// so one lock guards everything.
public final class SnapshotMetrics {
    /// From 0.1 s to 51 s.
    private static final Buckets TRANSFERS = Buckets.doubling("0.1", 10);

    private final Histogram.Recorder saves = new Histogram.Recorder();
    private final Histogram.Recorder saveWrites = new Histogram.Recorder();
    private final Histogram.Recorder saveSyncs = new Histogram.Recorder();
    private final Histogram.Recorder receipts = new Histogram.Recorder();
    private final Histogram.Recorder receiptSyncs = new Histogram.Recorder();
    private final Map<MemberId, Transfers> sent = new TreeMap<>();
    private final Map<MemberId, Transfers> received = new TreeMap<>();

    /// The sender of the snapshot that has begun to arrive.
    private @Nullable MemberId sender;

    private long syncStartedAt;
    private long restoringIndex;

    /// The transfers to or from one peer.
    private static final class Transfers {
        final Histogram.Recorder successes = new Histogram.Recorder();
        long failures;
        long startedAt;
    }

    /// The member has taken a snapshot.
    public void onSaved(SnapshotSave save) {
        saves.record(save.writeNanos() + save.syncNanos(), 1);
        saveWrites.record(save.writeNanos(), 1);
        saveSyncs.record(save.syncNanos(), 1);
    }

    /// The store is about to be restored from the leader's snapshot, which ends at `index`.
    public synchronized void onRestoring(long index) {
        restoringIndex = index;
    }

    /// A transfer has reached `step` at the monotonic time `now`.
    public synchronized void onTransfer(MemberId peer, TransferStep step, long now) {
        switch (step) {
            case SEND_STARTED -> of(sent, peer).startedAt = now;
            case SEND_SUCCEEDED ->
                    of(sent, peer).successes.record(now - of(sent, peer).startedAt, 1);
            case SEND_FAILED -> of(sent, peer).failures++;
            case RECEIVE_STARTED -> {
                sender = peer;
                of(received, peer).startedAt = now;
            }
            case RECEIVE_SYNCING -> syncStartedAt = now;
            case RECEIVE_SUCCEEDED -> {
                sender = null;
                var nanos = now - of(received, peer).startedAt;
                of(received, peer).successes.record(nanos, 1);
                receipts.record(nanos, 1);
                receiptSyncs.record(now - syncStartedAt, 1);
            }
            case RECEIVE_FAILED -> {
                sender = null;
                of(received, peer).failures++;
            }
        }
    }

    private static Transfers of(Map<MemberId, Transfers> transfers, MemberId peer) {
        return transfers.computeIfAbsent(peer, _ -> new Transfers());
    }

    synchronized void write(Exposition out, RaftState state) {
        sent.keySet().retainAll(state.membership().members());
        writeFiles(out);
        writeTransfers(out, "etcd_network_snapshot_send", sent, PeerMetrics::to);
        writeTransfers(out, "etcd_network_snapshot_receive", received, PeerMetrics::from);
        writeProgress(out, state);
    }

    private void writeFiles(Exposition out) {
        var usual = Buckets.USUAL;
        out.histogram("etcd_debugging_snap_save_total_duration_seconds", usual, "Snapshots taken.")
                .set(seconds(saves.histogram()));
        out.histogram(
                        "etcd_debugging_snap_save_marshalling_duration_seconds",
                        usual,
                        "Time to write a snapshot that was taken.")
                .set(seconds(saveWrites.histogram()));
        out.histogram("etcd_snap_fsync_duration_seconds", usual, "Fsyncs of snapshots taken.")
                .set(seconds(saveSyncs.histogram()));
        out.histogram("etcd_snap_db_save_total_duration_seconds", TRANSFERS, "Snapshots received.")
                .set(seconds(receipts.histogram()));
        out.histogram("etcd_snap_db_fsync_duration_seconds", usual, "Fsyncs of snapshots received.")
                .set(seconds(receiptSyncs.histogram()));
    }

    private static void writeTransfers(
            Exposition out,
            String prefix,
            Map<MemberId, Transfers> transfers,
            Function<MemberId, Labels> labels) {
        var successes = out.counter(prefix + "_success", "Snapshot transfers completed.");
        transfers.forEach((peer, all) ->
                successes.set(labels.apply(peer), all.successes.histogram().count()));
        var failures = out.counter(prefix + "_failures", "Snapshot transfers that failed.");
        transfers.forEach((peer, all) -> failures.set(labels.apply(peer), all.failures));
        var times =
                out.histogram(
                        prefix + "_total_duration_seconds",
                        TRANSFERS,
                        "Duration of completed snapshot transfers.");
        transfers.forEach(
                (peer, all) -> times.set(labels.apply(peer), seconds(all.successes.histogram())));
    }

    /// A transfer is abandoned without notice when its sender stops leading.
    private void writeProgress(Exposition out, RaftState state) {
        var sending = out.gauge("etcd_network_snapshot_send_inflights_total", "1 while sending.");
        for (var peer : sent.keySet()) {
            var follower = state.followers().get(peer);
            sending.set(
                    PeerMetrics.to(peer), follower != null && follower.snapshot() != null ? 1 : 0);
        }
        var receiving =
                out.gauge("etcd_network_snapshot_receive_inflights_total", "1 while receiving.");
        for (var peer : received.keySet()) {
            var isSending = peer.equals(sender) && peer.equals(state.leader());
            receiving.set(PeerMetrics.from(peer), isSending ? 1 : 0);
        }
        out.gauge("etcd_server_snapshot_apply_in_progress_total", "1 while restoring a snapshot.")
                .set(state.appliedIndex() < restoringIndex);
    }
}
