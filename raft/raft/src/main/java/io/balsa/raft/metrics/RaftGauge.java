package io.balsa.raft.metrics;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.ToDoubleFunction;

/// A value of a member's state that is exported as a metric.
///
/// @param <S> what it is read from
/// @param name with dots, as in Micrometer
/// @param unit null if the value is not a quantity
public record RaftGauge<S>(
        String name, String what, @Nullable String unit, ToDoubleFunction<S> value) {
    public static final List<RaftGauge<RaftState>> OF_MEMBER =
            List.of(
                    new RaftGauge<>("raft.term", "Current term", null, RaftState::term),
                    new RaftGauge<>(
                            "raft.leading",
                            "1 if this member is the leader, otherwise 0",
                            null,
                            state -> state.role() instanceof Role.Leader ? 1 : 0),
                    new RaftGauge<>(
                            "raft.leader.known",
                            "1 if this member knows a leader, otherwise 0",
                            null,
                            state -> state.leader() == null ? 0 : 1),
                    new RaftGauge<>(
                            "raft.leader.heard.ago",
                            "Time since the last contact with a leader or, on the leader,"
                                    + " with a quorum",
                            "seconds",
                            state ->
                                    state.leaderContactAgeNanos() == Long.MAX_VALUE
                                            ? Double.NaN
                                            : state.leaderContactAgeNanos() / 1e9),
                    new RaftGauge<>(
                            "raft.disk.writable",
                            "1 if the disk accepts writes, 0 if it is full or stalled",
                            null,
                            state -> state.disk() == DiskState.WRITABLE ? 1 : 0),
                    new RaftGauge<>(
                            "raft.voters",
                            "voters",
                            "members",
                            state -> state.membership().voters().size()),
                    new RaftGauge<>(
                            "raft.learners",
                            "learners",
                            "members",
                            state -> state.membership().learners().size()),
                    log("last", "Last index in the log", log -> log.last().index()),
                    log("durable", "Last index that is durable on disk", LogState::durableIndex),
                    log("committed", "Commit index", LogState::commitIndex),
                    log("applied", "Applied index", LogState::appliedIndex),
                    log(
                            "snapshot",
                            "Last index in the latest snapshot",
                            log -> log.snapshot().index()),
                    log("purged", "Last purged index", log -> log.purged().index()));

    public static final List<RaftGauge<Follower>> OF_FOLLOWER =
            List.of(
                    new RaftGauge<>(
                            "raft.follower.counts",
                            "1 if the follower counts toward the quorum, otherwise 0",
                            null,
                            follower -> follower.status.progress().counts() ? 1 : 0),
                    new RaftGauge<>(
                            "raft.follower.lag",
                            "Entries that the follower is behind",
                            "entries",
                            follower ->
                                    Math.max(
                                            0,
                                            follower.leader.lastEntry().index()
                                                    - follower.status.matchedIndex())),
                    new RaftGauge<>(
                            "raft.follower.in.flight",
                            "Size of the entries in flight to the follower",
                            "bytes",
                            follower -> follower.status.progress().inFlightBytes()),
                    snapshot(
                            "arrived",
                            "Bytes of the current snapshot transfer that the follower has received",
                            SnapshotTransfer::arrivedBytes),
                    snapshot(
                            "size",
                            "Size of the snapshot being sent to the follower",
                            SnapshotTransfer::bytes));

    /// The percentiles of latencies that are exported.
    public static final List<Double> PERCENTILES = List.of(50.0, 90.0, 99.0, 99.9);

    /// A follower as its leader sees it.
    public record Follower(RaftState leader, FollowerStatus status) {}

    private static RaftGauge<RaftState> log(
            String name, String what, ToDoubleFunction<LogState> value) {
        return new RaftGauge<>(
                "raft.log." + name, what, "index", state -> value.applyAsDouble(state.log()));
    }

    private static RaftGauge<Follower> snapshot(
            String name, String what, ToDoubleFunction<SnapshotTransfer> value) {
        return new RaftGauge<>(
                "raft.follower.snapshot." + name,
                what,
                "bytes",
                follower -> {
                    var transfer = follower.status.snapshot();
                    return transfer == null ? 0 : value.applyAsDouble(transfer);
                });
    }
}
