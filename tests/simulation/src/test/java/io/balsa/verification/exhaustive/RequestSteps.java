package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Event;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/// The requests to members.
final class RequestSteps {
    static final Step READ_REQUEST = new Step.ReceivesRequest(new Event.ReadRequested(1, false));

    private RequestSteps() {}

    /// The requests that only leaders get.
    static List<Step> ofLeaders(Bounds bounds) {
        var steps = new ArrayList<Step>();
        steps.add(new Step.ReceivesRequest(new Event.Proposed(1, 1, 1, 0)));
        switch (bounds.requests()) {
            case PROPOSALS_ONLY, READ_ON_LEADER, READ_ON_ANY_MEMBER, LOST_DISK -> {}
            case ADD_VOTER -> {
                var added = new TreeMap<MemberId, String>();
                added.put(MemberId.of(bounds.members()), "");
                steps.add(changing(new MembershipChange.AddVoters(added)));
            }
            case REMOVE_VOTER -> {
                for (var id = 1; id <= bounds.members(); id++) {
                    var removed = new TreeSet<>(List.of(MemberId.of(id)));
                    steps.add(changing(new MembershipChange.RemoveVoters(removed, false)));
                }
            }
            case TRANSFER -> {
                for (var id = 1; id <= bounds.members(); id++) {
                    var to = MemberId.of(id);
                    steps.add(new Step.ReceivesRequest(new Event.TransferRequested(1, to)));
                }
            }
        }
        return steps;
    }

    private static Step changing(MembershipChange what) {
        return new Step.ReceivesRequest(new Event.MembershipChangeRequested(1, what, null));
    }

    /// Whether a read on this member could miss something. The result depends on what the member
    /// knows to be committed, and that only grows until it crashes.
    static boolean isWorthReading(
            ExploredMemberState member,
            Bounds bounds,
            ExploredMemberState[] members,
            PathHistory past) {
        return switch (bounds.requests()) {
            case READ_ON_LEADER -> member.isLeader && member.commit < past.committed();
            case READ_ON_ANY_MEMBER ->
                    bounds.crashesMax() > 0
                            || Arrays.stream(members)
                                    .anyMatch(other -> other.commit < past.committed());
            case PROPOSALS_ONLY, ADD_VOTER, REMOVE_VOTER, TRANSFER, LOST_DISK -> false;
        };
    }
}
