package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.Repeat;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.EntryId;
import io.balsa.wire.v1.InitRequest;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.Membership;
import io.balsa.wire.v1.MembershipResponse;
import io.balsa.wire.v1.MoveRequest;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.SnapshotRequest;
import io.balsa.wire.v1.SnapshotResponse;
import io.balsa.wire.v1.StatusRequest;
import io.balsa.wire.v1.TransferRequest;
import io.balsa.wire.v1.TransferResponse;
import io.grpc.MethodDescriptor;

import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Manages the group. Calls about one member go to that member. Changes go to the leader, which the
/// client finds. The requests are those of `balsa.v1`, where each field is explained. With
/// `expected`, a change is made only if the membership is still that one (compare-and-set).
///
/// It is no error to ask for a state that already exists. So the client repeats a change whose
/// answer was lost. It fails with [CallFailure#mayHaveHappened] only if no member could say whether
/// the change was made.
public final class AsyncAdmin {
    private final CallContext callContext;
    private final Duration time;

    /// For the client, which has one: see [io.balsa.client.BalsaClient#asyncAdmin].
    @SuppressWarnings("exports") // Only the client itself calls it.
    public AsyncAdmin(CallContext callContext, Duration time) {
        this.callContext = callContext;
        this.time = time;
    }

    /// A copy with another deadline for each call.
    public AsyncAdmin withTimeout(Duration deadline) {
        return new AsyncAdmin(callContext, deadline);
    }

    /// The state of a member and its group. Sent once: if the member is down, this fails at once.
    public CompletableFuture<MemberStatus> status(Endpoint member) {
        return one(
                AdminServiceGrpc.getStatusMethod(),
                StatusRequest.getDefaultInstance(),
                member,
                Repeat.NEVER);
    }

    /// Passes the member's state to `listener`, now and after every change, until the watch is
    /// closed or the member ends it. It has no deadline.
    public StatusWatch watch(Endpoint member, Consumer<MemberStatus> listener) {
        return StatusWatch.start(callContext.connections(), member, listener);
    }

    /// Creates a group, on a member that belongs to none.
    ///
    /// @param founders the first members, all of them voters; none means this member alone
    public CompletableFuture<Membership> init(Endpoint member, List<MemberAddress> founders) {
        return one(
                        AdminServiceGrpc.getInitMethod(),
                        InitRequest.newBuilder().addAllMembers(founders).build(),
                        member,
                        Repeat.IF_NOT_DONE)
                .thenApply(MembershipResponse::getMembership);
    }

    /// Adds a learner: a member that receives the log and does not vote.
    public CompletableFuture<Membership> addLearner(AddLearnerRequest request) {
        return change(AdminServiceGrpc.getAddLearnerMethod(), request, request.getExpected());
    }

    /// Gives learners a vote, each once it is up to date.
    public CompletableFuture<Membership> promote(PromoteRequest request) {
        return change(AdminServiceGrpc.getPromoteMethod(), request, request.getExpected());
    }

    /// Replaces all voters by these, in one change.
    public CompletableFuture<Membership> changeMembership(ChangeMembershipRequest request) {
        return change(AdminServiceGrpc.getChangeMembershipMethod(), request, request.getExpected());
    }

    /// Removes voters or learners. Their ids are never used again.
    public CompletableFuture<Membership> remove(RemoveRequest request) {
        return change(AdminServiceGrpc.getRemoveMethod(), request, request.getExpected());
    }

    /// Tells the group the new addresses of members. Start them there first.
    public CompletableFuture<Membership> move(MoveRequest request) {
        return change(AdminServiceGrpc.getMoveMethod(), request, request.getExpected());
    }

    /// Makes the most up to date of the other voters the leader. This is not repeated if it may
    /// have happened, because the new leader would transfer leadership again.
    public CompletableFuture<TransferResponse> transfer() {
        return transfer(TransferRequest.getDefaultInstance(), Repeat.IF_NOT_DONE);
    }

    /// Makes this voter the leader.
    public CompletableFuture<TransferResponse> transfer(long member) {
        return transfer(
                TransferRequest.newBuilder().setTo(member).build(),
                member == 0 ? Repeat.IF_NOT_DONE : Repeat.PATIENTLY);
    }

    private CompletableFuture<TransferResponse> transfer(TransferRequest request, Repeat repeat) {
        return callContext.call(
                new CallRequest<>(
                        AdminServiceGrpc.getTransferMethod(), request, new Target.Leader(), repeat),
                time);
    }

    /// Lets this member take a snapshot now.
    ///
    /// @return the last entry in the snapshot
    public CompletableFuture<EntryId> snapshot(Endpoint member) {
        return one(
                        AdminServiceGrpc.getSnapshotMethod(),
                        SnapshotRequest.getDefaultInstance(),
                        member,
                        Repeat.PATIENTLY)
                .thenApply(SnapshotResponse::getSnapshot);
    }

    /// Writes a snapshot of the whole store, as this member has it, to `to`. It can be restored as
    /// a new cluster with `balsa snapshot restore`, or by etcd. It has no deadline.
    public SnapshotDownload downloadSnapshot(Endpoint member, OutputStream to) {
        return SnapshotDownload.start(callContext.connections(), member, to);
    }

    private <Q, A> CompletableFuture<A> one(
            MethodDescriptor<Q, A> method, Q message, Endpoint member, Repeat repeat) {
        return callContext.call(
                new CallRequest<>(method, message, new Target.One(member), repeat), time);
    }

    /// A repeated compare-and-set would be refused, as if the first attempt had failed.
    private <Q> CompletableFuture<Membership> change(
            MethodDescriptor<Q, MembershipResponse> method, Q message, EntryId expected) {
        var repeat =
                expected.equals(EntryId.getDefaultInstance())
                        ? Repeat.PATIENTLY
                        : Repeat.IF_NOT_DONE;
        return callContext
                .call(new CallRequest<>(method, message, new Target.Leader(), repeat), time)
                .thenApply(MembershipResponse::getMembership);
    }
}
