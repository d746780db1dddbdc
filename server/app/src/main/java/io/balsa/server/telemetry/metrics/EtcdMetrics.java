package io.balsa.server.telemetry.metrics;

import static io.balsa.server.telemetry.metrics.PrometheusValues.counter;
import static io.balsa.server.telemetry.metrics.PrometheusValues.gauge;
import static io.balsa.server.telemetry.metrics.PrometheusValues.times;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Role;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.node.Subscription;
import io.balsa.raft.transport.TransportStatistics;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.store.StoreUsage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The metrics that etcd's dashboards and alerts use, under etcd's names and without extra labels.
final class EtcdMetrics implements MultiCollector, AutoCloseable {
    private final RaftNode<?> node;
    private final Supplier<StoreUsage> usage;
    private final LongSupplier failedWrites;
    private final Supplier<TransportStatistics> peers;
    private final ReplicatedStore store;
    private final AtomicLong leaderChanges = new AtomicLong();
    private final Subscription subscription;

    // Only used by listeners to the state.
    private @Nullable MemberId leader;

    /// @param failedWrites the number of failed writes so far
    /// @param peers the peer traffic statistics
    EtcdMetrics(
            RaftNode<?> node,
            Supplier<StoreUsage> usage,
            LongSupplier failedWrites,
            Supplier<TransportStatistics> peers,
            ReplicatedStore store) {
        this.node = node;
        this.usage = usage;
        this.failedWrites = failedWrites;
        this.peers = peers;
        this.store = store;
        this.subscription = node.watchGroup(this::onState);
    }

    private void onState(RaftState state) {
        var current = state.leader();
        if (current != null && !current.equals(leader)) {
            leader = current;
            leaderChanges.incrementAndGet();
        }
    }

    @Override
    public MetricSnapshots collect() {
        var metrics = MetricSnapshots.builder();
        addState(metrics, node.state());
        addPeers(metrics, peers.get());
        addStore(metrics);
        return metrics.build();
    }

    private void addState(MetricSnapshots.Builder metrics, RaftState state) {
        metrics.metricSnapshot(gauge("etcd_server_has_leader", state.leader() == null ? 0 : 1))
                .metricSnapshot(
                        gauge("etcd_server_is_leader", state.role() instanceof Role.Leader ? 1 : 0))
                .metricSnapshot(
                        gauge(
                                "etcd_server_proposals_pending",
                                state.lastEntry().index() - state.commitIndex()))
                .metricSnapshot(counter("etcd_server_leader_changes_seen", leaderChanges.get()))
                .metricSnapshot(counter("etcd_server_proposals_committed", state.commitIndex()))
                .metricSnapshot(counter("etcd_server_proposals_applied", state.appliedIndex()))
                .metricSnapshot(counter("etcd_server_proposals_failed", failedWrites.getAsLong()))
                .metricSnapshot(
                        HistogramSnapshot.builder()
                                .name("etcd_disk_wal_fsync_duration_seconds")
                                .dataPoint(times(node.diskWrites(), Labels.EMPTY))
                                .build());
    }

    private static void addPeers(MetricSnapshots.Builder metrics, TransportStatistics peers) {
        metrics.metricSnapshot(counter("etcd_network_peer_sent_bytes", peers.sent().bytes()))
                .metricSnapshot(
                        counter("etcd_network_peer_received_bytes", peers.received().bytes()))
                .metricSnapshot(
                        counter("etcd_network_peer_sent_failures", peers.sent().messagesDropped()));
    }

    /// etcd's alerts compare the size with the quota, so this reports the size to which the quota
    /// applies.
    private void addStore(MetricSnapshots.Builder metrics) {
        var now = usage.get();
        var bytes = now.sizeBytes();
        metrics.metricSnapshot(gauge("etcd_mvcc_db_total_size_in_bytes", bytes))
                .metricSnapshot(gauge("etcd_mvcc_db_total_size_in_use_in_bytes", bytes));
        metrics.metricSnapshot(
                        gauge("etcd_server_quota_backend_bytes", store.effectiveQuota().bytes()))
                .metricSnapshot(gauge("etcd_debugging_mvcc_current_revision", now.revision()))
                .metricSnapshot(
                        gauge("etcd_debugging_mvcc_compact_revision", now.compactedRevision()));
    }

    @Override
    public void close() {
        subscription.close();
    }
}
