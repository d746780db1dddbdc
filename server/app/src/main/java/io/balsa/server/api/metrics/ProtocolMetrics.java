package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.MILLIS_BUCKETS;

import io.balsa.base.Histogram;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.metrics.MemberObserver.SnapshotSave;
import io.balsa.raft.metrics.MemberObserver.TransferStep;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Measures elections and follower responses on the member's event loop, and forwards snapshot
/// events.
final class ProtocolMetrics implements MemberObserver {

    private final SnapshotMetrics snapshots;
    private final Histogram.Recorder elections = new Histogram.Recorder();
    private final Map<MemberId, Peer> peers = new ConcurrentHashMap<>();

    /// The responses of one follower.
    private record Peer(Histogram.Recorder appended, LongAdder conflicts) {}

    ProtocolMetrics(SnapshotMetrics snapshots) {
        this.snapshots = snapshots;
    }

    @Override
    public void onElected(long campaignNanos) {
        elections.record(campaignNanos, 1);
    }

    @Override
    public void onAcknowledged(MemberId follower, long nanos) {
        peer(follower).appended.record(nanos, 1);
    }

    @Override
    public void onConflict(MemberId follower) {
        peer(follower).conflicts.increment();
    }

    @Override
    public void onInstalling(EntryId last) {
        snapshots.onRestoring(last.index());
    }

    @Override
    public void onSaved(SnapshotSave save) {
        snapshots.onSaved(save);
    }

    @Override
    public void onTransfer(MemberId peer, TransferStep step) {
        snapshots.onTransfer(peer, step, System.nanoTime());
    }

    @Override
    public void onMerge(SnapshotMerge merge) {
        snapshots.onMerge(merge);
    }

    private Peer peer(MemberId member) {
        return peers.computeIfAbsent(
                member, _ -> new Peer(new Histogram.Recorder(), new LongAdder()));
    }

    void write(Exposition out) {
        out.histogram(
                        "raft_election_latency_ms",
                        MILLIS_BUCKETS,
                        "Time from starting a campaign to becoming leader.")
                .set(Distribution.millis(elections.histogram()));
        var responses = out.counter("raft_append_entries_total", "Responses from followers.");
        peers.forEach((id, peer) -> {
            responses.set(
                    Labels.of("peer", id).and("status", "success"),
                    peer.appended.histogram().count());
            responses.set(Labels.of("peer", id).and("status", "conflict"), peer.conflicts.sum());
        });
        var latencies =
                out.histogram(
                        "raft_replication_latency_ms",
                        MILLIS_BUCKETS,
                        "Time until a follower acknowledges entries as durable.");
        peers.forEach((id, peer) ->
                latencies.set(
                        Labels.of("peer", id), Distribution.millis(peer.appended.histogram())));
    }
}
