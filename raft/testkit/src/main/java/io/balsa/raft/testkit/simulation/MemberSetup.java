package io.balsa.raft.testkit.simulation;

import io.balsa.raft.StateMachine;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.options.NodeLimits;

import org.jspecify.annotations.Nullable;

/// Creates everything that a member needs for a start.
record MemberSetup<R>(Scenario scenario, SystemUnderTest<R> systemUnderTest) {
    RaftSetup<R> setup(
            MemberId id,
            @Nullable Membership initialMembership,
            RaftSetup.Environment world,
            StateMachine<R> machine) {
        return new RaftSetup<>(
                        id,
                        GroupId.FIRST,
                        scenario.timing(),
                        scenario.limits(),
                        nodeLimits(),
                        initialMembership,
                        world,
                        machine)
                .withOptions(scenario.options())
                .withSnapshots(scenario.snapshots());
    }

    /// As by default, the cache is as large as a follower's window. So it is often full.
    private NodeLimits nodeLimits() {
        var defaults = NodeLimits.DEFAULT;
        return new NodeLimits(
                defaults.commandBytesMax(),
                defaults.inboxRequestsMax(),
                defaults.inboxRequestBytesMax(),
                defaults.inboxMessagesMax(),
                defaults.inboxMessageBytesMax(),
                defaults.readsMax(),
                scenario.limits().inFlightBytesMax(),
                defaults.unappliedBytesMax(),
                defaults.requestTimeoutNanos());
    }
}
