package io.balsa.verification.host;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.Violation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// No move and no drain leaves a group with fewer working replicas than its quorum, and no
/// leadership is handed to a replica that does not work.
///
/// A replica *works* while it runs and its state machine is not stuck behind the commit index.
/// Others need some time to notice that it has ceased to, so one that worked recently still counts.
final class WorkingQuorums {
    /// The detection of a stalled state machine, on a slow clock.
    private static final long STALL_NANOS = 5_000_000_000L;

    private final SimulatedHosts cluster;
    private final Map<Replica, Work> lastWork = new HashMap<>();
    private final Map<GroupId, EntryId> checkedChanges = new HashMap<>();

    private record Replica(GroupId group, MemberId member) {}

    private record Work(long time, long appliedIndex) {}

    WorkingQuorums(SimulatedHosts cluster) {
        this.cluster = cluster;
    }

    /// Call it in every iteration of every replica, and regularly for quiescent ones.
    void onState(RaftState state) {
        var replica = new Replica(state.group(), state.member());
        var last = lastWork.get(replica);
        var applied = state.appliedIndex();
        if ((applied > 0 || state.membership().isVoter(state.member()))
                && (applied >= state.commitIndex()
                        || last == null
                        || applied != last.appliedIndex)) {
            lastWork.put(replica, new Work(cluster.time().now(), applied));
        }
        var change = state.effective();
        if (state.isLeader()
                && change.membership().isJoint()
                && change.id().term() == state.term()
                && !change.id().equals(checkedChanges.put(state.group(), change.id()))) {
            var voters = change.membership().voterSets();
            var working = working(state.group(), voters.getLast(), cluster.time().now());
            var broken =
                    voters.getLast().stream()
                            .filter(voter ->
                                    !voters.getFirst().contains(voter) && !working.contains(voter))
                            .toList();
            check(
                    broken.isEmpty() && working.size() > voters.getLast().size() / 2,
                    "a move",
                    state,
                    working);
        }
    }

    /// The drain of `host` that began at `begun` has succeeded.
    void onDrained(SimulatedHost host, long begun) {
        for (var group : cluster.groups()) {
            host.state(group)
                    .filter(state -> state.membership().isVoter(state.member()))
                    .ifPresent(state -> {
                        var working = working(group, state.membership().voters(), begun);
                        working.remove(state.member());
                        check(state.membership().isQuorum(working), "a drain", state, working);
                    });
        }
    }

    /// `leader` has told `successor` to take over.
    void onTransfer(RaftState leader, MemberId successor) {
        var mustGo =
                !leader.membership().isVoter(leader.member())
                        || leader.disk() != DiskState.WRITABLE;
        var follower = leader.followers().get(successor);
        var isSilent =
                follower == null
                        || follower.contactAgeNanos()
                                > cluster.scenario().timing().electionMinNanos();
        var working = working(leader.group(), Set.of(successor), cluster.time().now());
        check(mustGo || isSilent || !working.isEmpty(), "a transfer", leader, working);
    }

    private List<MemberId> working(GroupId group, Set<MemberId> members, long time) {
        var since = time - STALL_NANOS - 4 * cluster.scenario().timing().electionMaxNanos();
        var working = new ArrayList<>(members);
        working.removeIf(member ->
                lastWork.getOrDefault(new Replica(group, member), new Work(Long.MIN_VALUE, 0)).time
                        < since);
        return working;
    }

    private void check(boolean holds, String operation, RaftState state, List<MemberId> working) {
        cluster.coverage().count("checks of " + operation);
        if (!holds) {
            cluster.report(
                    new Violation(
                            "WorkingQuorums",
                            "%s of %s relies on %s, but only %s work"
                                    .formatted(
                                            operation,
                                            state.group(),
                                            state.membership(),
                                            working)));
        }
    }
}
