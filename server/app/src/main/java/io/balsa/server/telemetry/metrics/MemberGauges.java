package io.balsa.server.telemetry.metrics;

import io.balsa.kv.store.StoreSpace.KeyStats;
import io.balsa.raft.RaftState;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.metrics.RaftCounter;
import io.balsa.server.net.http.RoleNames;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// Gauges of a member's state.
final class MemberGauges {
    private static final List<String> STATES =
            List.of("Leader", "Follower", "PreCandidate", "Candidate", "Learner", "Removed");

    private static final String VOTES = "raft_vote_requests";

    private MemberGauges() {}

    static void bind(MeterRegistry registry, Node<?> node, Supplier<KeyStats> keyStats) {
        bindState(registry, node);
        bindCounters(registry, node);
        gauge(registry, "storage_keys", "keys", () -> keyStats.get().keys());
        gauge(
                registry,
                "storage_size_bytes",
                "total size of keys and values",
                () -> keyStats.get().bytes());
    }

    private static void bindState(MeterRegistry registry, Node<?> node) {
        of(registry, node, "raft_current_term", "current Raft term", RaftState::term);
        of(registry, node, "raft_commit_index", "commit index", RaftState::commitIndex);
        of(registry, node, "raft_applied_index", "applied index", RaftState::appliedIndex);
        of(registry, node, "raft_log_length", "last log index", state -> state.lastEntry().index());
        of(registry, node, "storage_log_entries", "entries in the log", MemberGauges::logEntries);
        for (var name : STATES) {
            Gauge.builder(
                            "raft_state",
                            node,
                            member -> RoleNames.name(member.state()).equals(name) ? 1 : 0)
                    .description("1 for the member's current role, 0 for the others")
                    .tag("state", name)
                    .strongReference(true)
                    .register(registry);
        }
    }

    private static double logEntries(RaftState state) {
        return state.lastEntry().index() - state.log().purged().index();
    }

    private static void bindCounters(MeterRegistry registry, Node<?> node) {
        count(registry, node, VOTES, Tags.of("granted", "true"), RaftCounter.VOTES_GRANTED);
        count(registry, node, VOTES, Tags.of("granted", "false"), RaftCounter.VOTES_REJECTED);
        count(registry, node, "storage_snapshots_built", Tags.empty(), RaftCounter.SNAPSHOTS_BUILT);
        count(
                registry,
                node,
                "storage_snapshots_restored",
                Tags.empty(),
                RaftCounter.SNAPSHOTS_INSTALLED);
    }

    private static void count(
            MeterRegistry registry, Node<?> node, String name, Tags tags, RaftCounter counter) {
        FunctionCounter.builder(name, node, member -> member.counters().of(counter))
                .description(name.equals(VOTES) ? "responses to vote requests" : counter.what())
                .tags(tags)
                .register(registry);
    }

    private static void of(
            MeterRegistry registry,
            Node<?> node,
            String name,
            String what,
            ToDoubleFunction<RaftState> value) {
        gauge(registry, name, what, () -> value.applyAsDouble(node.state()));
    }

    private static void gauge(
            MeterRegistry registry, String name, String what, Supplier<Number> value) {
        Gauge.builder(name, value).description(what).strongReference(true).register(registry);
    }
}
