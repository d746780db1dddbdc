package io.balsa.raft.micrometer;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.Node;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/// Gauges of a member's state.
final class StateMeters {
    private static final List<Value> VALUES =
            List.of(
                    new Value("raft.term", "Current term", null, RaftState::term),
                    new Value(
                            "raft.leading",
                            "1 if this member is the leader, otherwise 0",
                            null,
                            state -> state.role() instanceof Role.Leader ? 1 : 0),
                    new Value(
                            "raft.leader.known",
                            "1 if this member knows a leader, otherwise 0",
                            null,
                            state -> state.leader() == null ? 0 : 1),
                    new Value(
                            "raft.disk.writable",
                            "1 if the disk accepts writes, 0 if it is full or stalled",
                            null,
                            state -> state.disk() == DiskState.WRITABLE ? 1 : 0),
                    new Value(
                            "raft.voters",
                            "voters",
                            "members",
                            state -> state.membership().voters().size()),
                    new Value(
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

    /// A value of a member's state.
    ///
    /// @param unit the unit; null if the value is not a quantity
    private record Value(
            String name, String what, @Nullable String unit, ToDoubleFunction<RaftState> value) {}

    private StateMeters() {}

    private static Value log(String name, String what, ToDoubleFunction<LogState> value) {
        return new Value(
                "raft.log." + name, what, "index", state -> value.applyAsDouble(state.log()));
    }

    static void bind(Node<?> node, Tags tags, MeterRegistry registry) {
        for (var value : VALUES) {
            Gauge.builder(value.name, node, member -> value.value.applyAsDouble(member.state()))
                    .description(value.what)
                    .baseUnit(value.unit)
                    .tags(tags)
                    .strongReference(true)
                    .register(registry);
        }
        TimeGauge.builder(
                        "raft.leader.heard.ago",
                        node,
                        TimeUnit.NANOSECONDS,
                        member -> sinceHeard(member.state()))
                .description(
                        "Time since the last contact with a leader or, on the leader,"
                                + " with a quorum")
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    private static double sinceHeard(RaftState state) {
        var nanos = state.leaderContactAgeNanos();
        return nanos == Long.MAX_VALUE ? Double.NaN : nanos;
    }
}
