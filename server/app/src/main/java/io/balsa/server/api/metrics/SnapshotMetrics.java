package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.MILLIS_BUCKETS;
import static io.balsa.server.api.metrics.Exposition.USUAL_BUCKETS;
import static io.balsa.server.api.metrics.Exposition.doubling;

import io.balsa.base.Histogram;
import io.balsa.raft.RaftState;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge.Failure;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge.Trigger;
import io.balsa.raft.metrics.MemberObserver.SnapshotSave;
import io.balsa.raft.metrics.MemberObserver.TransferStep;
import io.balsa.raft.model.MemberId;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Observes the snapshots that a member takes, merges, sends, receives and restores. These events
/// are rare, so one lock guards everything.
final class SnapshotMetrics {
    /// From 0.1 s to 51 s.
    private static final List<BigDecimal> TRANSFERS = doubling("0.1", 10);

    private final Histogram.Recorder saves = new Histogram.Recorder();
    private final Histogram.Recorder saveWrites = new Histogram.Recorder();
    private final Histogram.Recorder saveSyncs = new Histogram.Recorder();
    private final Histogram.Recorder receipts = new Histogram.Recorder();
    private final Histogram.Recorder receiptSyncs = new Histogram.Recorder();
    private final Map<MemberId, Transfers> sent = new TreeMap<>();
    private final Map<MemberId, Transfers> received = new TreeMap<>();

    private final Map<Merge, Histogram.Recorder> merges = new LinkedHashMap<>();

    /// The sender of the snapshot that has begun to arrive.
    private @Nullable MemberId sender;

    private long syncStartedAt;
    private long restoringIndex;

    /// One kind of attempt to merge the deltas of a snapshot.
    private record Merge(Trigger trigger, int retries, @Nullable Failure failure) {
        Labels labels() {
            return Labels.of("trigger", trigger.label())
                    .and("retries", retries)
                    .and("result", failure == null ? "success" : "failed")
                    .and("error_code", failure == null ? "" : failure.name());
        }
    }

    /// The transfers to or from one peer.
    private static final class Transfers {
        final Histogram.Recorder successes = new Histogram.Recorder();
        long failures;
        long startedAt;
    }

    /// The member has taken a snapshot.
    void onSaved(SnapshotSave save) {
        saves.record(save.writeNanos() + save.syncNanos(), 1);
        saveWrites.record(save.writeNanos(), 1);
        saveSyncs.record(save.syncNanos(), 1);
    }

    synchronized void onMerge(SnapshotMerge merge) {
        merges.computeIfAbsent(
                        new Merge(merge.trigger(), merge.retries(), merge.failure()),
                        _ -> new Histogram.Recorder())
                .record(merge.nanos(), 1);
    }

    /// The attempts to merge that have succeeded, or failed.
    long merges(boolean succeeded) {
        return merges(merge -> (merge.failure == null) == succeeded);
    }

    private synchronized long merges(Predicate<Merge> which) {
        return merges.entrySet().stream()
                .filter(each -> which.test(each.getKey()))
                .mapToLong(each -> each.getValue().histogram().count())
                .sum();
    }

    /// The counters exist from the start, so that the first failure shows as an increase.
    synchronized void writeMerges(Exposition out) {
        var successes = out.counter("raft_snapshot_merge_success_total", "Snapshot merges.");
        var failed = new LinkedHashSet<Merge>();
        for (var trigger : Trigger.values()) {
            successes.set(
                    Labels.of("trigger", trigger.label()),
                    merges(merge -> merge.trigger == trigger && merge.failure == null));
            Stream.of(Failure.values())
                    .forEach(failure -> failed.add(new Merge(trigger, 0, failure)));
        }
        merges.keySet().stream().filter(merge -> merge.failure != null).forEach(failed::add);
        var failures = out.counter("raft_snapshot_merge_failed_total", "Failed attempts to merge.");
        failed.forEach(merge -> failures.set(merge.labels(), merges(merge::equals)));
        var durations =
                out.histogram(
                        "raft_snapshot_merge_duration_ms", MILLIS_BUCKETS, "Attempts to merge.");
        merges.forEach((merge, times) ->
                durations.set(merge.labels(), Distribution.millis(times.histogram())));
    }

    /// The store is about to be restored from the leader's snapshot, which ends at `index`.
    synchronized void onRestoring(long index) {
        restoringIndex = index;
    }

    /// A transfer has reached `step` at the monotonic time `now`.
    synchronized void onTransfer(MemberId peer, TransferStep step, long now) {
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
        writeTransfers(out, "etcd_network_snapshot_send", sent, Labels::to);
        writeTransfers(out, "etcd_network_snapshot_receive", received, Labels::from);
        writeProgress(out, state);
    }

    private void writeFiles(Exposition out) {
        var usual = USUAL_BUCKETS;
        out.histogram("etcd_debugging_snap_save_total_duration_seconds", usual, "Snapshots taken.")
                .set(Distribution.seconds(saves.histogram()));
        out.histogram(
                        "etcd_debugging_snap_save_marshalling_duration_seconds",
                        usual,
                        "Time to write a snapshot that was taken.")
                .set(Distribution.seconds(saveWrites.histogram()));
        out.histogram("etcd_snap_fsync_duration_seconds", usual, "Fsyncs of snapshots taken.")
                .set(Distribution.seconds(saveSyncs.histogram()));
        out.histogram("etcd_snap_db_save_total_duration_seconds", TRANSFERS, "Snapshots received.")
                .set(Distribution.seconds(receipts.histogram()));
        out.histogram("etcd_snap_db_fsync_duration_seconds", usual, "Fsyncs of snapshots received.")
                .set(Distribution.seconds(receiptSyncs.histogram()));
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
        transfers.forEach((peer, all) ->
                times.set(labels.apply(peer), Distribution.seconds(all.successes.histogram())));
    }

    /// A transfer is abandoned without notice when its sender stops leading.
    private void writeProgress(Exposition out, RaftState state) {
        var sending = out.gauge("etcd_network_snapshot_send_inflights_total", "1 while sending.");
        for (var peer : sent.keySet()) {
            var follower = state.followers().get(peer);
            sending.set(Labels.to(peer), follower != null && follower.snapshot() != null ? 1 : 0);
        }
        var receiving =
                out.gauge("etcd_network_snapshot_receive_inflights_total", "1 while receiving.");
        for (var peer : received.keySet()) {
            var isSending = peer.equals(sender) && peer.equals(state.leader());
            receiving.set(Labels.from(peer), isSending ? 1 : 0);
        }
        out.gauge("etcd_server_snapshot_apply_in_progress_total", "1 while restoring a snapshot.")
                .set(state.appliedIndex() < restoringIndex);
    }
}
