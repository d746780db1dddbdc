package io.balsa.verification.host;

import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.testkit.checker.Violation;

import java.util.function.Predicate;

/// What hosts must achieve once the faults have ended. Unless a step is about requests, it sends
/// none, because a request would wake a group that is wrongly quiescent.
final class HostLivenessCheck {
    /// In maximum election timeouts.
    private static final int TIMEOUT = 60;

    private final SimulatedHosts cluster;
    private final HostClients clients;

    HostLivenessCheck(SimulatedHosts cluster, HostClients clients) {
        this.cluster = cluster;
        this.clients = clients;
    }

    void run(SimulatedHost victim, boolean resetsConnections) {
        awaitSilence();
        checkWakingKeepsLeaders();
        awaitSilence();
        victim.crash();
        if (resetsConnections) {
            cluster.network().resetConnectionsOf(victim.id());
        }
        awaitAll("every group has a leader without host " + victim.id(), this::hasConverged);
        cluster.groups().forEach(this::write);
        cluster.run(2);
        victim.start();
        awaitSilence();
    }

    /// Waits until all members of every group have the same leader and log, and are silent.
    void awaitSilence() {
        awaitAll(
                "all members have caught up",
                group ->
                        cluster.states(group).size() == cluster.membership(group).members().size()
                                && hasConverged(group));
        cluster.runUntil(
                "all groups are silent",
                TIMEOUT,
                () -> {
                    var before = cluster.messagesOfMembers();
                    cluster.run(5);
                    return cluster.messagesOfMembers() == before;
                });
    }

    private void awaitAll(String what, Predicate<GroupId> condition) {
        cluster.runUntil(
                what,
                TIMEOUT,
                () -> {
                    cluster.groups().forEach(this::readmitIsolated);
                    return cluster.groups().stream().allMatch(condition);
                });
    }

    /// As an operator would, after a host has lost its disk.
    private void readmitIsolated(GroupId group) {
        var leader = cluster.leaderOf(group).orElse(null);
        if (leader != null) {
            var node = cluster.hostOf(leader.member()).host().node(group).orElseThrow();
            leader.followers()
                    .forEach((member, follower) -> {
                        if (follower.progress().phase() == FollowerProgress.Phase.ISOLATED) {
                            var _ = node.membership().allowNextRevert(member, true);
                        }
                    });
        }
    }

    private boolean hasConverged(GroupId group) {
        var leader = cluster.leaderOf(group).orElse(null);
        return leader != null
                && !leader.membership().isJoint()
                && cluster.states(group).stream()
                        .allMatch(state ->
                                leader.member().equals(state.leader())
                                        && state.logTrust() == LogTrust.PROVEN
                                        && state.appliedIndex() == leader.lastEntry().index());
    }

    /// The first request to an idle group succeeds on any member, without an election.
    private void checkWakingKeepsLeaders() {
        for (var group : cluster.groups()) {
            cluster.run(
                    2); // With a budget of a few entries, the last write may require compactions.
            var states = cluster.states(group);
            var before = states.get((int) (group.value() % states.size()));
            var written = clients.write(cluster.hostOf(before.member()), group);
            cluster.runUntil("a request completes", TIMEOUT, written::isDone);
            if (!written.join() || cluster.leaderOf(group).orElseThrow().term() != before.term()) {
                throw new Violation("WakingIsSeamless", group + " was disrupted by a request");
            }
        }
    }

    private void write(GroupId group) {
        cluster.runUntil(
                group + " accepts a write",
                TIMEOUT,
                () -> {
                    var host = cluster.hostOf(cluster.states(group).getFirst().member());
                    var written = clients.write(host, group);
                    cluster.runUntil("a request completes", TIMEOUT, written::isDone);
                    return written.join();
                });
    }
}
