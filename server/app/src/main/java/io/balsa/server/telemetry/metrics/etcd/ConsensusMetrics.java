package io.balsa.server.telemetry.metrics.etcd;

import static io.balsa.server.telemetry.metrics.etcd.Distribution.seconds;

import io.balsa.kv.store.model.StoreCounters.Counter;
import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.metrics.RaftCounter;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.telemetry.metrics.etcd.Exposition.Labels;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/// The member's role, its proposals and its log, and what etcd counts only on the leader.
final class ConsensusMetrics implements AutoCloseable {
    private final Node<?> node;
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

    ConsensusMetrics(Node<?> node, ReplicatedStore store) {
        this.node = node;
        this.store = store;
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

    void write(Exposition out, RaftState state) {
        writeRole(out, state);
        writeLeadership(out);
        writeRequests(out, state);
        writeLog(out);
    }

    private static void writeRole(Exposition out, RaftState state) {
        out.gauge("etcd_server_id", "The id of this member, in hexadecimal.")
                .set(Labels.of("server_id", PeerMetrics.hex(state.member())), 1);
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
        var writes = seconds(node.diskWrites());
        out.histogram("etcd_disk_wal_fsync_duration_seconds", Buckets.USUAL, "Durable log writes.")
                .set(writes);
        out.histogram("etcd_disk_wal_write_duration_seconds", Buckets.USUAL, "Durable log writes.")
                .set(writes);
        out.gauge("etcd_disk_wal_write_bytes_total", "Payload bytes written to the log.")
                .set(node.counters().of(RaftCounter.DISK_PAYLOAD_BYTES));
    }

    @Override
    public void close() {
        subscription.close();
    }
}
