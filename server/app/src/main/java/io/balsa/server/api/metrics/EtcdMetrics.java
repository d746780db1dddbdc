package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.USUAL_BUCKETS;
import static io.balsa.server.api.metrics.Exposition.doubling;

import io.balsa.kv.store.model.StoreCounters;
import io.balsa.kv.store.model.StoreCounters.Counter;
import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.peer.TransportStatistics;
import io.balsa.raft.peer.TransportStatistics.Peer;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;
import io.balsa.server.kernel.health.ReadinessProbe.CheckResults;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.ReplicatedStore.StoreUsage;
import io.balsa.server.kernel.watch.WatchHub.WatchStatistics;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// The state of a member under etcd's names. It follows the member's role, because etcd counts some
/// things only on the leader. Thread-safe.
final class EtcdMetrics implements AutoCloseable {
    private final Kernel member;
    private final ManagedMember<?> node;
    private final ReplicatedStore store;
    private final Subscription subscription;

    // Guarded by this.
    private final LeaderShare renewals = new LeaderShare(Counter.LEASES_RENEWED);
    private final LeaderShare expirations = new LeaderShare(Counter.LEASES_EXPIRED);
    private Set<MemberId> learners = Set.of();
    private @Nullable MemberId leader;
    private boolean isLeader;
    private long leaderChanges;
    private long promotions;

    /// The growth of a counter of the store while this member leads. Every member applies the same
    /// commands, but dashboards sum these over the cluster.
    private final class LeaderShare {
        private final Counter counter;
        private long seen;
        private long share;

        LeaderShare(Counter counter) {
            this.counter = counter;
        }

        void update() {
            var now = store.counters().of(counter);
            share += isLeader ? now - seen : 0;
            seen = now;
        }
    }

    EtcdMetrics(Kernel member) {
        this.member = member;
        this.node = member.node();
        this.store = member.store();
        this.subscription = node.listen(this::onState);
    }

    private synchronized void onState(RaftState state) {
        renewals.update();
        expirations.update();
        isLeader = state.role() instanceof Role.Leader;
        var current = state.leader();
        if (current != null && !current.equals(leader)) {
            leader = current;
            leaderChanges++;
        }
        var membership = state.committed().membership();
        promotions += isLeader ? learners.stream().filter(membership::isVoter).count() : 0;
        learners = membership.learners();
    }

    void write(
            Exposition out,
            StoreUsage usage,
            TransportStatistics traffic,
            RequestMetrics requests) {
        var state = node.state();
        writeVersions(out);
        writeHealth(out, requests);
        writeRole(out, state);
        writeLeadership(out);
        writeRequests(out, state);
        writeLog(out);
        writeContent(out, usage);
        writeFiles(out);
        writeOperations(out, store.counters());
        writeWatches(out, member.watches().statistics());
        writeConnections(out, state, traffic);
        writeTraffic(out, traffic);
    }

    private static void writeVersions(Exposition out) {
        var version = EtcdMaintenance.VERSION;
        out.gauge("etcd_server_version", "The etcd version that this member reports.")
                .set(Labels.of("server_version", version), 1);
        out.gauge("etcd_cluster_version", "The etcd version, without its patch level.")
                .set(Labels.of("cluster_version", version.replaceFirst("[.][^.]*$", "")), 1);
    }

    private void writeHealth(Exposition out, RequestMetrics requests) {
        out.counter("etcd_server_health_success", "Requests for /health that got 200.")
                .set(requests.responses("/health", 200));
        out.counter("etcd_server_health_failures", "Requests for /health that got 503.")
                .set(requests.responses("/health", 503));
        var results = member.probes().results().all();
        var latest = out.gauge("etcd_server_healthcheck", "1 if the check passed when last run.");
        for (var result : results) {
            latest.set(labels(result), result.isPassing() ? 1 : 0);
        }
        var runs = out.counter("etcd_server_healthchecks_total", "Checks of /livez and /readyz.");
        for (var result : results) {
            runs.set(labels(result).and("status", "success"), result.passes());
            runs.set(labels(result).and("status", "error"), result.failures());
        }
    }

    private static Labels labels(CheckResults.Result result) {
        return Labels.of("name", result.check()).and("type", result.probe());
    }

    // ---- Consensus ----

    private static void writeRole(Exposition out, RaftState state) {
        out.gauge("etcd_server_id", "The id of this member, in hexadecimal.")
                .set(Labels.of("server_id", Labels.hex(state.member())), 1);
        out.gauge("etcd_server_has_leader", "1 if this member knows a leader.")
                .set(state.leader() != null);
        out.gauge("etcd_server_is_leader", "1 if this member is the leader.")
                .set(state.role() instanceof Role.Leader);
        out.gauge("etcd_server_is_learner", "1 if this member is a learner.")
                .set(state.membership().learners().contains(state.member()));
    }

    private synchronized void writeLeadership(Exposition out) {
        renewals.update();
        expirations.update();
        out.counter("etcd_server_leader_changes_seen_total", "Leader changes.").set(leaderChanges);
        out.counter("etcd_server_learner_promote_successes", "Learners promoted, as leader.")
                .set(promotions);
        out.counter("etcd_debugging_lease_renewed_total", "Leases renewed, as leader.")
                .set(renewals.share);
        out.counter("etcd_debugging_server_lease_expired_total", "Leases expired, as leader.")
                .set(expirations.share);
        out.counter("etcd_server_heartbeat_send_failures_total", "Heartbeats sent late.")
                .set(node.counters().of(RaftCounter.HEARTBEATS_LATE));
    }

    private void writeRequests(Exposition out, RaftState state) {
        var requests = store.requestStatistics();
        out.gauge("etcd_server_proposals_committed_total", "The commit index.")
                .set(state.commitIndex());
        out.gauge("etcd_server_proposals_applied_total", "The applied index.")
                .set(state.appliedIndex());
        out.gauge("etcd_server_proposals_pending", "Writes of this member that await a result.")
                .set(requests.pendingWrites());
        out.counter("etcd_server_proposals_failed_total", "Writes that ended without a result.")
                .set(requests.failedWrites());
        out.counter("etcd_server_read_indexes_failed_total", "ReadIndex requests that failed.")
                .set(node.counters().of(RaftCounter.READ_INDEXES_FAILED));
        out.counter("etcd_server_slow_read_indexes_total", "Reads that timed out.")
                .set(requests.timedOutReads());
    }

    /// One system call writes a batch and makes it durable.
    private void writeLog(Exposition out) {
        var writes = Distribution.seconds(node.diskWrites());
        out.histogram("etcd_disk_wal_fsync_duration_seconds", USUAL_BUCKETS, "Durable log writes.")
                .set(writes);
        out.histogram("etcd_disk_wal_write_duration_seconds", USUAL_BUCKETS, "Durable log writes.")
                .set(writes);
        out.gauge("etcd_disk_wal_write_bytes_total", "Payload bytes written to the log.")
                .set(node.counters().of(RaftCounter.DISK_PAYLOAD_BYTES));
    }

    // ---- The store ----

    /// etcd's alerts compare the size with the quota, so it is the size to which the quota applies.
    private void writeContent(Exposition out, StoreUsage usage) {
        var bytes = EtcdMaintenance.dbSize(usage.sizeBytes());
        out.gauge("etcd_mvcc_db_total_size_in_bytes", "Logical size of data and history.")
                .set(bytes);
        out.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Logical size of data and history.")
                .set(bytes);
        out.gauge("etcd_server_quota_backend_bytes", "The quota for data and history.")
                .set(store.effectiveQuota().bytes());
        out.gauge("etcd_debugging_mvcc_keys_total", "Keys at the latest revision.")
                .set(usage.keys().keys());
        out.gauge("etcd_debugging_mvcc_current_revision", "The latest revision.")
                .set(usage.revision());
        out.gauge("etcd_debugging_mvcc_compact_revision", "The compacted revision, or -1.")
                .set(usage.compactedRevision());
        out.gauge("etcd_debugging_auth_revision", "The revision of the users and roles.")
                .set(store.auth().revision());
    }

    private void writeFiles(Exposition out) {
        out.histogram(
                        "etcd_disk_backend_commit_duration_seconds",
                        USUAL_BUCKETS,
                        "Fsyncs of the revision files.")
                .set(Distribution.seconds(member.upkeep().syncs()));
        out.gauge("etcd_disk_defrag_inflight", "Always 0: there is nothing to defragment.").set(0);
        out.gauge("etcd_mvcc_db_open_read_transactions", "Readers that pin compacted values.")
                .set(member.store().pins());
    }

    private static void writeOperations(Exposition out, StoreCounters counters) {
        out.counter("etcd_mvcc_put_total", "Puts applied.").set(counters.of(Counter.PUTS));
        out.counter("etcd_mvcc_delete_total", "Deletes applied.").set(counters.of(Counter.DELETES));
        out.counter("etcd_mvcc_range_total", "Ranges and compares executed.")
                .set(counters.of(Counter.RANGES));
        out.counter("etcd_mvcc_txn_total", "Transactions of several operations executed.")
                .set(counters.of(Counter.TRANSACTIONS));
        out.gauge("etcd_debugging_mvcc_total_put_size_in_bytes", "Keys and values of all puts.")
                .set(counters.of(Counter.PUT_BYTES));
        out.counter("etcd_debugging_mvcc_db_compaction_keys_total", "Versions of keys compacted.")
                .set(counters.of(Counter.VERSIONS_COMPACTED));
        out.counter("etcd_debugging_lease_granted_total", "Leases granted.")
                .set(counters.of(Counter.LEASES_GRANTED));
        out.counter("etcd_debugging_lease_revoked_total", "Leases revoked or expired.")
                .set(counters.of(Counter.LEASES_REVOKED));
    }

    private static void writeWatches(Exposition out, WatchStatistics watches) {
        out.gauge("etcd_debugging_mvcc_watch_stream_total", "Open watch streams.")
                .set(watches.streams());
        out.gauge("etcd_debugging_mvcc_watcher_total", "Active watchers.").set(watches.watches());
        out.gauge("etcd_debugging_mvcc_slow_watcher_total", "Watchers that are catching up.")
                .set(watches.behind());
        out.counter("etcd_debugging_mvcc_events_total", "Events sent to watchers.")
                .set(watches.events());
    }

    // ---- Peers ----

    private static void writeTraffic(Exposition out, TransportStatistics traffic) {
        perPeer(
                traffic,
                out.counter("etcd_network_peer_sent_bytes_total", "Bytes sent to a peer."),
                Labels::to,
                Peer::bytesSent);
        perPeer(
                traffic,
                out.counter("etcd_network_peer_received_bytes_total", "Bytes from a peer."),
                Labels::from,
                Peer::bytesReceived);
        perPeer(
                traffic,
                out.counter("etcd_network_peer_sent_failures_total", "Messages dropped."),
                Labels::to,
                Peer::messagesDropped);
        perPeer(
                traffic,
                out.counter("etcd_network_peer_received_failures_total", "Malformed frames."),
                Labels::from,
                Peer::framesRejected);
        var roundTrips =
                out.histogram(
                        "etcd_network_peer_round_trip_time_seconds",
                        doubling("0.0001", 16),
                        "Round-trip time of pings.");
        traffic.peers()
                .forEach((id, peer) ->
                        roundTrips.set(Labels.to(id), Distribution.seconds(peer.roundTrips())));
    }

    private static void writeConnections(
            Exposition out, RaftState state, TransportStatistics traffic) {
        Function<MemberId, Labels> link =
                peer ->
                        Labels.of("Local", Labels.hex(state.member()))
                                .and("Remote", Labels.hex(peer));
        var known = out.gauge("etcd_network_known_peers", "1 for each member of the cluster.");
        state.membership().members().forEach(member -> known.set(link.apply(member), 1));
        perPeer(
                traffic,
                out.gauge("etcd_network_active_peers", "1 while a peer is connected."),
                link,
                peer -> peer.isConnected() ? 1 : 0);
        perPeer(
                traffic,
                out.counter("etcd_network_disconnected_peers_total", "Times that a peer was lost."),
                link,
                Peer::disconnections);
    }

    private static void perPeer(
            TransportStatistics traffic,
            Exposition.Family family,
            Function<MemberId, Labels> labels,
            ToLongFunction<Peer> value) {
        traffic.peers()
                .forEach((id, peer) -> family.set(labels.apply(id), value.applyAsLong(peer)));
    }

    @Override
    public void close() {
        subscription.close();
    }
}
