package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The state of one member, on its disk and in memory. A core cannot be copied, so the state is
/// reached again by replaying the events since the member's start.
final class ExploredMemberState {
    /// A member at its start.
    record Started(MemberId self, DiskImage found) {}

    /// An event, and the time at which the member receives it.
    record Taken(long at, Event event) {}

    /// The part of a member's state that is known without querying its core.
    ///
    /// @param inProgress the unfinished writes
    /// @param log the terms of the entries in memory
    record Outside(DiskImage disk, List<Effect.Persist> inProgress, List<Long> log) {}

    /// A possible outcome of a step.
    ///
    /// @param isCrash whether the member crashed during the step
    /// @param items the messages that are sent and the facts that become true
    /// @param violation the rule that the step breaks, null when it breaks none
    @SuppressWarnings("ArrayRecordComponent") // Outcomes are never compared.
    record Outcome(
            @Nullable ExploredMemberState next,
            int[] items,
            boolean isCrash,
            @Nullable String violation) {}

    final Started started;
    final Outside outside;
    final boolean isLeader;
    final long term;
    final long commit;
    final Joint joint;
    private final @Nullable ExploredMemberState before;
    private final List<Taken> taken;

    /// The number of this state among all states of members, for each renaming of the members.
    int[] codes = {};

    final Map<Step, List<Outcome>> local = new HashMap<>();
    private final List<@Nullable List<Outcome>> outcomesByMessage = new ArrayList<>();

    ExploredMemberState(
            Started started,
            Outside outside,
            Inside inside,
            @Nullable ExploredMemberState before,
            List<Taken> taken) {
        this.started = started;
        this.outside = outside;
        isLeader = inside.isLeader;
        term = inside.term;
        commit = inside.commit;
        joint = inside.joint;
        this.before = before;
        this.taken = taken;
    }

    /// The part of the state that the core reports.
    record Inside(boolean isLeader, long term, long commit, Joint joint) {
        static Inside of(Raft raft) {
            var isLeader = raft.role() instanceof Role.Leader;
            return new Inside(isLeader, raft.term(), raft.commitIndex(), Joint.of(raft));
        }
    }

    /// The stage of a change between two memberships.
    enum Joint {
        NOT_AT_ALL,
        IN_FORCE,
        COMMITTED;

        private static Joint of(Raft raft) {
            if (!raft.membership().isJoint()) {
                return NOT_AT_ALL;
            }
            return raft.committedMembership().membership().isJoint() ? COMMITTED : IN_FORCE;
        }
    }

    /// All events since the member's start.
    List<Taken> history() {
        var states = new ArrayList<ExploredMemberState>();
        for (var state = this; state != null; state = state.before) {
            states.add(state);
        }
        var all = new ArrayList<Taken>();
        states.reversed().forEach(state -> all.addAll(state.taken));
        return all;
    }

    @Nullable List<Outcome> known(int sentMessage) {
        return sentMessage < outcomesByMessage.size() ? outcomesByMessage.get(sentMessage) : null;
    }

    void learn(int sentMessage, List<Outcome> outcomes) {
        while (outcomesByMessage.size() <= sentMessage) {
            outcomesByMessage.add(null);
        }
        outcomesByMessage.set(sentMessage, outcomes);
    }
}
