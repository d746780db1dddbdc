package io.balsa.server.api.admin;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;
import io.balsa.server.api.BuildInfo;
import io.balsa.server.api.admin.ErrorDetails.MemberAddressLookup;
import io.balsa.wire.v1.DiskState;
import io.balsa.wire.v1.EntryId;
import io.balsa.wire.v1.Follower;
import io.balsa.wire.v1.Member;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.Membership;

import org.jspecify.annotations.Nullable;

/// Converts the state of a member into messages.
record AdminResponses(MemberAddressLookup addresses) {
    MemberStatus of(RaftState state, boolean isReady) {
        var status =
                MemberStatus.newBuilder()
                        .setSelf(addresses.of(state.member(), state.membership()))
                        .setCluster(addresses.cluster())
                        .setRole(role(state))
                        .setTerm(state.term())
                        .setReady(isReady)
                        .setLastEntry(entry(state.lastEntry()))
                        .setCommitIndex(state.commitIndex())
                        .setAppliedIndex(state.appliedIndex())
                        .setMembership(membership(state.effective(), state))
                        .setVersion(BuildInfo.VERSION)
                        .setDisk(disk(state));
        var leader = state.leader();
        if (leader != null) {
            status.setLeader(addresses.of(leader, state.membership()));
        }
        if (state.log().snapshot().index() > 0) {
            status.setSnapshot(entry(state.log().snapshot()));
        }
        if (state.log().purged().index() > 0) {
            status.setPurged(entry(state.log().purged()));
        }
        return status.build();
    }

    /// @param state the state with the followers' progress
    Membership membership(MembershipEntry held, RaftState state) {
        var membership = held.membership();
        var response =
                Membership.newBuilder()
                        .setEntry(entry(held.id()))
                        .setJoint(membership.isJoint())
                        .setCommitted(held.index() <= state.committed().index());
        for (var id : membership.members()) {
            response.addMembers(member(id, membership, state.followers().get(id)));
        }
        membership.retired().forEach(id -> response.addRetired(id.value()));
        return response.build();
    }

    private Member member(
            MemberId id,
            io.balsa.raft.model.Membership membership,
            @Nullable FollowerStatus follower) {
        var member =
                Member.newBuilder()
                        .setAddress(addresses.of(id, membership))
                        .setVoter(membership.isVoter(id))
                        .setLearner(membership.learners().contains(id))
                        .setPromotable(membership.promotable().contains(id));
        if (follower != null) {
            member.setFollower(follower(follower));
        }
        return member.build();
    }

    private static Follower follower(FollowerStatus state) {
        var follower =
                Follower.newBuilder()
                        .setMatchedIndex(state.matchedIndex())
                        .setPhase(phase(state.progress().phase()));
        if (state.contactAgeNanos() != Long.MAX_VALUE) {
            follower.setLastContactMsAgo(NANOSECONDS.toMillis(state.contactAgeNanos()));
        }
        return follower.build();
    }

    private static Follower.Phase phase(FollowerProgress.Phase phase) {
        return switch (phase) {
            case PROBING -> Follower.Phase.PHASE_PROBING;
            case REPLICATING -> Follower.Phase.PHASE_REPLICATING;
            case SNAPSHOT -> Follower.Phase.PHASE_SNAPSHOT;
            case ISOLATED -> Follower.Phase.PHASE_ISOLATED;
        };
    }

    private static io.balsa.wire.v1.Role role(RaftState state) {
        return switch (state.membershipStatus()) {
            case LEARNER -> io.balsa.wire.v1.Role.ROLE_LEARNER;
            case NOT_A_MEMBER -> io.balsa.wire.v1.Role.ROLE_NOT_A_MEMBER;
            case REMOVED -> io.balsa.wire.v1.Role.ROLE_REMOVED;
            case VOTER ->
                    switch (state.role()) {
                        case Role.Follower _ -> io.balsa.wire.v1.Role.ROLE_FOLLOWER;
                        case Role.PreCandidate _ -> io.balsa.wire.v1.Role.ROLE_PRE_CANDIDATE;
                        case Role.Candidate _ -> io.balsa.wire.v1.Role.ROLE_CANDIDATE;
                        case Role.Leader _ -> io.balsa.wire.v1.Role.ROLE_LEADER;
                    };
        };
    }

    private static DiskState disk(RaftState state) {
        return switch (state.disk()) {
            case WRITABLE -> DiskState.DISK_STATE_WRITABLE;
            case FULL -> DiskState.DISK_STATE_FULL;
            case STALLED -> DiskState.DISK_STATE_STALLED;
        };
    }

    static EntryId entry(io.balsa.raft.model.EntryId id) {
        return EntryId.newBuilder().setTerm(id.term()).setIndex(id.index()).build();
    }
}
