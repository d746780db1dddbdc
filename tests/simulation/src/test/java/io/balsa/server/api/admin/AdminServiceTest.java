package io.balsa.server.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.EntryId;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.InitRequest;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.Membership;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.Reason;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.Role;
import io.balsa.wire.v1.SnapshotRequest;
import io.balsa.wire.v1.StatusRequest;
import io.balsa.wire.v1.TransferRequest;
import io.balsa.wire.v1.WatchRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.Objects;

class AdminServiceTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void growsAndShrinksACluster() {
        var servers = members.threeUnbootstrapped();
        var first = admin(servers.getFirst());
        assertThat(status(first).getRole()).isEqualTo(Role.ROLE_NOT_A_MEMBER);

        first.init(InitRequest.getDefaultInstance());
        for (var id : List.of(2L, 3L)) {
            var peer = servers.get((int) (id - 1)).config().node().advertised().toString();
            var member = MemberAddress.newBuilder().setId(id).setPeerAddress(peer);
            first.addLearner(
                    AddLearnerRequest.newBuilder().setMember(member).setBlocking(true).build());
        }
        var promoted = first.promote(PromoteRequest.newBuilder().addLearners(2).build());
        assertThat(voters(promoted.getMembership())).containsExactly(1L, 2L);
        assertThat(first.changeMembership(voters(1, 2, 3)).getMembership().getCommitted()).isTrue();

        members.await(() -> status(first).getReady());
        var status = status(first);
        assertThat(status.getRole()).isEqualTo(Role.ROLE_LEADER);
        assertThat(voters(status.getMembership())).containsExactly(1L, 2L, 3L);
        assertThat(status.getMembership().getMembers(1).hasFollower()).isTrue();

        var removed = first.remove(RemoveRequest.newBuilder().addMembers(3).build());
        assertThat(voters(removed.getMembership())).containsExactly(1L, 2L);
        assertThat(removed.getMembership().getRetiredList()).containsExactly(3L);
        first.remove(RemoveRequest.newBuilder().addMembers(3).build());
    }

    @Test
    void changesOnlyTheMembershipThatIsExpected() {
        var server = members.alone();
        var admin = admin(server);
        var member = MemberAddress.newBuilder().setId(2).setPeerAddress("127.0.0.1:1");
        var add = AddLearnerRequest.newBuilder().setMember(member);
        var before = status(admin).getMembership().getEntry();

        var added = admin.addLearner(add.clone().setExpected(before).build()).getMembership();
        assertThat(added.getEntry()).isNotEqualTo(before);
        var stale = RemoveRequest.newBuilder().addMembers(2).setExpected(before).build();
        var failure = failure(() -> admin.remove(stale));

        assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(detail(failure).getReason()).isEqualTo(Reason.CHANGE_REJECTED.name());
        assertThat(failure.getStatus().getDescription())
                .contains("%d/%d".formatted(term(added.getEntry()), added.getEntry().getIndex()));
    }

    private static long term(EntryId id) {
        return id.getTerm();
    }

    @Test
    void transfersLeadershipThroughAnyMember() {
        var servers = members.three();

        var leader = Objects.requireNonNull(servers.getFirst().state().leader());
        var to = leader.value() % 3 + 1;
        var other = servers.get((int) to - 1);

        var response = admin(other).transfer(TransferRequest.newBuilder().setTo(to).build());

        assertThat(response.getLeader().getId()).isEqualTo(to);
        for (var server : servers) {
            members.await(() -> leads(server, to));
        }
    }

    @Test
    void repeatsATransferWhoseTargetLosesTheElection() {
        var servers = members.three();
        var leader = members.leader(servers);
        var followers = members.followers(servers);
        var target = followers.getFirst();
        var term = leader.state().term();

        var response =
                AdminServiceGrpc.newFutureStub(members.channel(leader))
                        .transfer(TransferRequest.newBuilder().setTo(target.id().value()).build());
        members.runUntil(() -> leader.state().term() > term);
        members.separate(target);
        members.leader(List.of(leader, followers.getLast()));
        members.heal();

        assertThat(members.await(response).getLeader().getId()).isEqualTo(target.id().value());
    }

    private static boolean leads(SimulatedServer server, long member) {
        var leader = server.state().leader();
        return leader != null && leader.value() == member;
    }

    @Test
    void takesASnapshot() {
        var server = members.alone();
        var admin = admin(server);

        var taken = admin.snapshot(SnapshotRequest.getDefaultInstance()).getSnapshot();

        assertThat(taken.getIndex()).isPositive();
        members.await(() -> status(admin).getSnapshot().equals(taken));
    }

    @Test
    void streamsStatusChangesUntilTheMemberStops() {
        var server = members.alone();
        var seen = new StreamReader<WatchRequest, MemberStatus>(members);
        AdminServiceGrpc.newStub(members.channel(server))
                .watch(WatchRequest.getDefaultInstance(), seen);
        var first = seen.next();

        var member = MemberAddress.newBuilder().setId(2).setPeerAddress("127.0.0.1:1");
        admin(server).addLearner(AddLearnerRequest.newBuilder().setMember(member).build());

        assertThat(first.getMembership().getMembersCount()).isEqualTo(1);
        var next = first;
        while (next.getMembership().getMembersCount() == 1) {
            next = seen.next();
        }
        assertThat(next.getMembership().getMembers(1).getLearner()).isTrue();
        members.stop(server);
        assertThat(seen.skipToEnd().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void rejectsInvalidRequests() {
        var admin = admin(members.alone());

        assertThat(failure(() -> admin.init(InitRequest.getDefaultInstance())).getStatus())
                .extracting(Status::getCode)
                .isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(failure(() -> admin.changeMembership(voters(1, 9))).getStatus().getCode())
                .isEqualTo(Status.Code.NOT_FOUND);
        assertThat(
                        failure(() -> admin.addLearner(AddLearnerRequest.getDefaultInstance()))
                                .getStatus()
                                .getDescription())
                .isEqualTo("a member id must be greater than 0, not 0");
        assertThat(
                        failure(() -> admin.remove(RemoveRequest.getDefaultInstance()))
                                .getStatus()
                                .getCode())
                .isEqualTo(Status.Code.INVALID_ARGUMENT);
    }

    @Test
    void itsHealthFollowsReadiness() {
        var servers = members.three();
        var last = servers.getLast();
        var health = HealthGrpc.newBlockingStub(members.channel(last));
        var request = HealthCheckRequest.getDefaultInstance();
        members.await(() -> health.check(request).getStatus() == ServingStatus.SERVING);

        servers.stream().limit(2).forEach(members::stop);

        members.await(() -> health.check(request).getStatus() == ServingStatus.NOT_SERVING);
    }

    @Test
    void doesNotDenyThatItAddedALearnerThatFailedToCatchUp() {
        var admin = admin(members.alone());
        var absent = MemberAddress.newBuilder().setId(2).setPeerAddress("10.0.0.2:2380");
        var request =
                AddLearnerRequest.newBuilder()
                        .setMember(absent)
                        .setBlocking(true)
                        .setTimeoutMs(100)
                        .build();

        var timeout = failure(() -> admin.addLearner(request));

        assertThat(status(admin).getMembership().getMembersCount()).isEqualTo(2);
        assertThat(detail(timeout).getMayHaveHappened()).isTrue();
    }

    private AdminServiceBlockingStub admin(SimulatedServer server) {
        return AdminServiceGrpc.newBlockingStub(members.channel(server));
    }

    private static MemberStatus status(AdminServiceBlockingStub admin) {
        return admin.status(StatusRequest.getDefaultInstance());
    }

    private interface Call {
        Object run();
    }

    private static StatusRuntimeException failure(Call call) {
        return catchThrowableOfType(StatusRuntimeException.class, call::run);
    }

    private static ErrorDetail detail(StatusRuntimeException failure) {
        var trailers = Objects.requireNonNull(failure.getTrailers());
        return Objects.requireNonNull(trailers.get(Reason.TRAILER));
    }

    private static ChangeMembershipRequest voters(long... ids) {
        var request = ChangeMembershipRequest.newBuilder();
        for (var id : ids) {
            request.addVoters(MemberAddress.newBuilder().setId(id));
        }
        return request.build();
    }

    private static List<Long> voters(Membership membership) {
        return membership.getMembersList().stream()
                .filter(member -> member.getVoter())
                .map(member -> member.getAddress().getId())
                .toList();
    }
}
