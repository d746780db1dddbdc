package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.MILLIS_BUCKETS;

import io.balsa.base.Histogram;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.observer.Observer.SnapshotMerge;
import io.balsa.raft.node.observer.Observer.SnapshotSave;
import io.balsa.raft.node.observer.Observer.TransferStep;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Measures elections and follower responses on the member's event loop, and forwards snapshot
/// events.
final class ProtocolMetrics implements Observer {
    private static final long NEVER = Long.MIN_VALUE;

    private final MemberId self;
    private final SnapshotMetrics snapshots;
    private final Histogram.Recorder elections = new Histogram.Recorder();
    private final Map<MemberId, Peer> peers = new ConcurrentHashMap<>();
    private long campaignBegan = NEVER;

    /// The responses of one follower.
    private record Peer(Histogram.Recorder appended, LongAdder conflicts) {}

    ProtocolMetrics(MemberId self, SnapshotMetrics snapshots) {
        this.self = self;
        this.snapshots = snapshots;
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Event.Received(var from, var message)) {
            switch (message) {
                case Message.Appended appended ->
                        peer(from).appended.record(System.nanoTime() - appended.stamp(), 1);
                case Message.Conflict _ -> peer(from).conflicts.increment();
                case Message.AppendEntries _, Message.Heartbeat _ -> campaignBegan = NEVER;
                default -> {} // Nothing to measure.
            }
        }
    }

    @Override
    public void onEffects(List<Effect> effects) {
        for (var effect : effects) {
            if (effect instanceof Effect.Blank) {
                onWon();
            } else if (effect instanceof Effect.Restore(var snapshot)) {
                snapshots.onRestoring(snapshot.last().index());
            } else if (campaignBegan == NEVER && isCampaign(effect)) {
                campaignBegan = System.nanoTime();
            }
        }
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

    /// Whether the member requests pre-votes, or votes for itself, which suffices in a
    /// single-member cluster.
    private boolean isCampaign(Effect effect) {
        return switch (effect) {
            case Effect.Send(_, var message) -> message instanceof Message.RequestPreVote;
            case Effect.Persist persist -> {
                var ballot = persist.ballot();
                yield ballot != null && self.equals(ballot.votedFor());
            }
            default -> false;
        };
    }

    private void onWon() {
        var nanos = campaignBegan == NEVER ? 0 : System.nanoTime() - campaignBegan;
        elections.record(nanos, 1);
        campaignBegan = NEVER;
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
