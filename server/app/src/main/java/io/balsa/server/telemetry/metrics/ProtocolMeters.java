package io.balsa.server.telemetry.metrics;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.metrics.SnapshotMerge;
import io.balsa.raft.node.metrics.SnapshotSave;
import io.balsa.raft.node.metrics.TransferStep;
import io.balsa.server.telemetry.metrics.etcd.SnapshotMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Measures elections and follower responses on the member's event loop, and forwards snapshot
/// events.
final class ProtocolMeters implements Observer {
    private static final long NEVER = Long.MIN_VALUE;

    private final MeterRegistry registry;
    private final MemberId self;
    private final SnapshotMeters snapshots;
    private final SnapshotMetrics etcdSnapshots;
    private final DistributionSummary elections;
    private final Map<MemberId, Peer> peers = new HashMap<>();
    private long campaignBegan = NEVER;

    ProtocolMeters(
            MeterRegistry registry,
            MemberId self,
            SnapshotMeters snapshots,
            SnapshotMetrics etcdSnapshots) {
        this.etcdSnapshots = etcdSnapshots;
        this.registry = registry;
        this.snapshots = snapshots;
        this.self = self;
        this.elections =
                Latencies.of(
                        registry,
                        "raft_election_latency_ms",
                        "time from starting a campaign to becoming leader",
                        Tags.empty());
    }

    /// The meters of one follower.
    private record Peer(Counter appended, Counter conflicts, DistributionSummary latency) {
        static Peer of(MeterRegistry registry, MemberId member) {
            var peer = Tags.of("peer", member.toString());
            return new Peer(
                    responses(registry, peer.and("status", "success")),
                    responses(registry, peer.and("status", "conflict")),
                    Latencies.of(
                            registry,
                            "raft_replication_latency_ms",
                            "time from sending entries until the follower acknowledges them"
                                    + " as durable",
                            peer));
        }

        private static Counter responses(MeterRegistry registry, Tags tags) {
            return Counter.builder("raft_append_entries")
                    .description("AppendEntries responses from followers")
                    .tags(tags)
                    .register(registry);
        }
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Event.Received(var from, var message)) {
            switch (message) {
                case Message.Appended appended -> {
                    var peer = peer(from);
                    peer.appended.increment();
                    peer.latency.record(
                            Latencies.millis(Math.max(0, System.nanoTime() - appended.stamp())));
                }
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
                etcdSnapshots.onRestoring(snapshot.last().index());
            } else if (campaignBegan == NEVER && isCampaign(effect)) {
                campaignBegan = System.nanoTime();
            }
        }
    }

    @Override
    public void onSaved(SnapshotSave save) {
        etcdSnapshots.onSaved(save);
    }

    @Override
    public void onTransfer(MemberId peer, TransferStep step) {
        etcdSnapshots.onTransfer(peer, step, System.nanoTime());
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
        elections.record(Latencies.millis(nanos));
        campaignBegan = NEVER;
    }

    private Peer peer(MemberId member) {
        return peers.computeIfAbsent(member, id -> Peer.of(registry, id));
    }
}
