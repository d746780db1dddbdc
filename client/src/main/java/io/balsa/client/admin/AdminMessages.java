package io.balsa.client.admin;

import io.balsa.client.admin.Follower.Phase;
import io.balsa.client.admin.MemberStatus.DiskState;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.wire.etcd.StatusResponse;
import io.balsa.wire.v1.TransferResponse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Converts between this package's types and the generated messages, most of which have the same
/// names.
final class AdminMessages {
    private AdminMessages() {}

    static io.balsa.wire.v1.EntryId toProto(EntryId entry) {
        return io.balsa.wire.v1.EntryId.newBuilder()
                .setTerm(entry.term())
                .setIndex(entry.index())
                .build();
    }

    static io.balsa.wire.v1.MemberAddress toProto(MemberAddress member) {
        return io.balsa.wire.v1.MemberAddress.newBuilder()
                .setId(member.id())
                .setPeerAddress(member.peerAddress())
                .build();
    }

    static List<io.balsa.wire.v1.MemberAddress> toProto(List<MemberAddress> members) {
        return members.stream().map(AdminMessages::toProto).toList();
    }

    static EntryId entry(io.balsa.wire.v1.EntryId entry) {
        return new EntryId(entry.getTerm(), entry.getIndex());
    }

    static MemberStatus status(io.balsa.wire.v1.MemberStatus status) {
        return new MemberStatus(
                address(status.getSelf()),
                status.getCluster(),
                role(status.getRole()),
                status.getTerm(),
                status.hasLeader() ? Optional.of(address(status.getLeader())) : Optional.empty(),
                status.getReady(),
                entry(status.getLastEntry()),
                status.getCommitIndex(),
                status.getAppliedIndex(),
                entry(status.getSnapshot()),
                entry(status.getPurged()),
                membership(status.getMembership()),
                status.getVersion(),
                disk(status.getDisk()));
    }

    static ClusterHealth health(io.balsa.wire.v1.ClusterHealth health) {
        var status =
                switch (health.getStatus()) {
                    case HEALTHY -> ClusterHealth.Status.HEALTHY;
                    case DEGRADED -> ClusterHealth.Status.DEGRADED;
                    case UNAVAILABLE -> ClusterHealth.Status.UNAVAILABLE;
                    case STATUS_UNSPECIFIED, UNRECOGNIZED -> ClusterHealth.Status.UNKNOWN;
                };
        return new ClusterHealth(
                status,
                health.getFailuresTolerated(),
                health.getProblemsList().stream().map(AdminMessages::problem).toList(),
                health.getComputedBy(),
                health.getLeader(),
                health.getTerm(),
                health.getQuotaUsedBytes(),
                health.getQuotaBytes(),
                health.hasBackupAgeSeconds()
                        ? Optional.of(
                                new ClusterHealth.Backup(
                                        health.getBackupRevision(),
                                        Duration.ofSeconds(health.getBackupAgeSeconds()),
                                        Instant.ofEpochSecond(health.getBackupCheckedUnixSeconds()),
                                        health.getBackupTimeline()))
                        : Optional.empty());
    }

    private static ClusterHealth.Problem problem(io.balsa.wire.v1.ClusterHealth.Problem problem) {
        return new ClusterHealth.Problem(
                problem.getKind().name(),
                problem.getMember(),
                problem.getDescription(),
                problem.getRemedy());
    }

    static Membership membership(io.balsa.wire.v1.Membership membership) {
        return new Membership(
                entry(membership.getEntry()),
                membership.getMembersList().stream().map(AdminMessages::member).toList(),
                membership.getJoint(),
                membership.getCommitted(),
                List.copyOf(membership.getRetiredList()));
    }

    static TransferResult transfer(TransferResponse response) {
        return new TransferResult(
                response.hasLeader()
                        ? Optional.of(address(response.getLeader()))
                        : Optional.empty(),
                response.getTerm());
    }

    static EtcdStatus etcdStatus(StatusResponse status) {
        return new EtcdStatus(
                status.getHeader().getMemberId(),
                status.getVersion(),
                status.getIsLearner(),
                status.getLeader(),
                status.getRaftTerm(),
                status.getRaftIndex(),
                status.getRaftAppliedIndex(),
                status.getHeader().getRevision(),
                status.getDbSize(),
                status.getDbSizeInUse(),
                status.getDbSizeQuota(),
                List.copyOf(status.getErrorsList()));
    }

    static EtcdMember etcdMember(io.balsa.wire.etcd.Member member) {
        return new EtcdMember(
                member.getID(),
                member.getName(),
                List.copyOf(member.getPeerURLsList()),
                List.copyOf(member.getClientURLsList()),
                member.getIsLearner());
    }

    private static MemberAddress address(io.balsa.wire.v1.MemberAddress member) {
        return new MemberAddress(
                member.getId(),
                member.getPeerAddress(),
                member.getClientAddress(),
                member.getName());
    }

    private static Member member(io.balsa.wire.v1.Member member) {
        return new Member(
                address(member.getAddress()),
                member.getVoter(),
                member.getLearner(),
                member.getPromotable(),
                member.hasFollower()
                        ? Optional.of(follower(member.getFollower()))
                        : Optional.empty());
    }

    private static Follower follower(io.balsa.wire.v1.Follower follower) {
        var phase =
                switch (follower.getPhase()) {
                    case PHASE_PROBING -> Phase.PROBING;
                    case PHASE_REPLICATING -> Phase.REPLICATING;
                    case PHASE_SNAPSHOT -> Phase.SNAPSHOT;
                    case PHASE_ISOLATED -> Phase.ISOLATED;
                    case PHASE_UNSPECIFIED, UNRECOGNIZED -> Phase.UNKNOWN;
                };
        return new Follower(
                follower.getMatchedIndex(),
                phase,
                follower.hasLastContactMsAgo()
                        ? Optional.of(Duration.ofMillis(follower.getLastContactMsAgo()))
                        : Optional.empty());
    }

    private static Role role(io.balsa.wire.v1.Role role) {
        return switch (role) {
            case ROLE_FOLLOWER -> Role.FOLLOWER;
            case ROLE_PRE_CANDIDATE -> Role.PRE_CANDIDATE;
            case ROLE_CANDIDATE -> Role.CANDIDATE;
            case ROLE_LEADER -> Role.LEADER;
            case ROLE_LEARNER -> Role.LEARNER;
            case ROLE_NOT_A_MEMBER -> Role.NOT_A_MEMBER;
            case ROLE_REMOVED -> Role.REMOVED;
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> Role.UNKNOWN;
        };
    }

    private static DiskState disk(io.balsa.wire.v1.DiskState disk) {
        return switch (disk) {
            case DISK_STATE_WRITABLE -> DiskState.WRITABLE;
            case DISK_STATE_FULL -> DiskState.FULL;
            case DISK_STATE_STALLED -> DiskState.STALLED;
            case UNRECOGNIZED -> DiskState.UNKNOWN;
        };
    }
}
