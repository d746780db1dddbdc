package io.balsa.simulator.workload.operator;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.operator.MembershipChangesAsReported.Outcome;
import io.balsa.simulator.property.operator.MembershipStep;
import io.balsa.simulator.property.operator.MembershipStep.Kind;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberPromoteRequest;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.EntryId;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.Reason;
import io.balsa.wire.v1.RemoveRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// A request to change the membership, in etcd's API or in Balsa's.
///
/// @param promised the steps that are done when it is acknowledged
/// @param following the steps that the cluster may then take on its own
record ChangeRequest<Q>(
        MethodDescriptor<Q, ?> method,
        Q message,
        List<MembershipStep> promised,
        List<MembershipStep> following) {

    /// The cluster chooses the id, which is `id` as long as all lower ones are taken.
    static ChangeRequest<?> memberAdd(MemberId id, boolean isLearner) {
        var message =
                MemberAddRequest.newBuilder()
                        .addPeerURLs("http://" + SimulatedCluster.peerAddress(id.value()))
                        .setIsLearner(isLearner);
        return addition(ClusterGrpc.getMemberAddMethod(), message.build(), id, !isLearner);
    }

    /// @param waitMillis how long to wait for the learner to catch up; 0 for not at all
    static ChangeRequest<?> addLearner(MemberId id, boolean autoPromote, int waitMillis) {
        var message =
                AddLearnerRequest.newBuilder()
                        .setMember(address(id))
                        .setAutoPromote(autoPromote)
                        .setBlocking(waitMillis > 0)
                        .setTimeoutMs(waitMillis);
        return addition(AdminServiceGrpc.getAddLearnerMethod(), message.build(), id, autoPromote);
    }

    private static <Q> ChangeRequest<Q> addition(
            MethodDescriptor<Q, ?> method, Q message, MemberId id, boolean autoPromote) {
        return new ChangeRequest<>(
                method,
                message,
                List.of(Kind.ADDITION.of(id)),
                autoPromote ? List.of(Kind.PROMOTION.of(id)) : List.of());
    }

    static ChangeRequest<?> promotion(MemberId id, boolean isEtcd) {
        var step = Kind.PROMOTION.of(id);
        return isEtcd
                ? of(
                        ClusterGrpc.getMemberPromoteMethod(),
                        MemberPromoteRequest.newBuilder().setID(id.value()).build(),
                        step)
                : of(
                        AdminServiceGrpc.getPromoteMethod(),
                        PromoteRequest.newBuilder().addLearners(id.value()).build(),
                        step);
    }

    static ChangeRequest<?> removal(MemberId id, boolean isEtcd) {
        var step = Kind.REMOVAL.of(id);
        return isEtcd
                ? of(
                        ClusterGrpc.getMemberRemoveMethod(),
                        MemberRemoveRequest.newBuilder().setID(id.value()).build(),
                        step)
                : of(
                        AdminServiceGrpc.getRemoveMethod(),
                        RemoveRequest.newBuilder().addMembers(id.value()).build(),
                        step);
    }

    /// Replaces a voter by a learner. It is conditional on `present`, because a late request would
    /// also remove the voters that were promoted in the meantime.
    static ChangeRequest<?> replacement(
            MembershipEntry present, MemberId voter, MemberId learner, boolean retain) {
        var voters = present.membership().voters();
        voters.remove(voter);
        voters.add(learner);
        var message =
                ChangeMembershipRequest.newBuilder()
                        .addAllVoters(voters.stream().map(ChangeRequest::address).toList())
                        .setRetain(retain)
                        .setExpected(
                                EntryId.newBuilder()
                                        .setTerm(present.id().term())
                                        .setIndex(present.index()));
        return of(
                AdminServiceGrpc.getChangeMembershipMethod(),
                message.build(),
                Kind.PROMOTION.of(learner),
                (retain ? Kind.DEMOTION : Kind.REMOVAL).of(voter));
    }

    private static <Q> ChangeRequest<Q> of(
            MethodDescriptor<Q, ?> method, Q message, MembershipStep... promised) {
        return new ChangeRequest<>(method, message, List.of(promised), List.of());
    }

    private static MemberAddress address(MemberId id) {
        return MemberAddress.newBuilder()
                .setId(id.value())
                .setPeerAddress(SimulatedCluster.peerAddress(id.value()))
                .build();
    }

    /// Sends it once, to any member.
    void send(WorkloadContext context, SimulatedApiClient client, Consumer<Outcome> onEnd) {
        var options =
                CallOptions.DEFAULT.withDeadline(client.deadlineAfter(UnaryCall.TIMEOUT_NANOS));
        start(
                client.channel(context.anyAddress()).newCall(method, options),
                context.asRoot(),
                onEnd);
    }

    private <A> void start(ClientCall<Q, A> call, Metadata headers, Consumer<Outcome> onEnd) {
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        onEnd.accept(outcome(status, trailers.get(Reason.TRAILER)));
                    }
                },
                headers);
        call.request(1);
        call.sendMessage(message);
        call.halfClose();
    }

    /// etcd's clients have only the status code to go by.
    private static Outcome outcome(Status status, @Nullable ErrorDetail detail) {
        if (detail != null) {
            return detail.getMayHaveHappened() ? Outcome.UNKNOWN : Outcome.REJECTED;
        }
        return switch (status.getCode()) {
            case OK -> Outcome.ACKNOWLEDGED;
            case FAILED_PRECONDITION, NOT_FOUND, INVALID_ARGUMENT -> Outcome.REJECTED;
            default -> Outcome.UNKNOWN;
        };
    }
}
