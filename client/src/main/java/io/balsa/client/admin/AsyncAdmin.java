package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.RetryPolicy;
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

/// Asynchronous cluster administration. Thread-safe. Calls about one member go to that member.
/// Changes go to the leader, which the client discovers. The requests are those of `balsa.v1`,
/// which documents each field. With `expected`, a change is applied only if the membership has not
/// changed (compare-and-set).
///
/// Requesting a state that already exists succeeds, so changes are idempotent, and the client
/// retries one whose response was lost. It fails with [CallFailure#mayHaveBeenApplied] only if no
/// member could tell whether the change was applied.
public final class AsyncAdmin {
    private final CallContext callContext;
    private final Duration time;

    /// Internal. Use [io.balsa.client.BalsaClient#asyncAdmin].
    @SuppressWarnings("exports") // Only the client itself calls it.
    public AsyncAdmin(CallContext callContext, Duration time) {
        this.callContext = callContext;
        this.time = time;
    }

    /// A copy with a different timeout per call.
    public AsyncAdmin withTimeout(Duration timeout) {
        return new AsyncAdmin(callContext, timeout);
    }

    /// The status of a member and its cluster. Not retried: if the member is down, this fails
    /// immediately.
    public CompletableFuture<MemberStatus> status(Endpoint member) {
        return one(
                AdminServiceGrpc.getStatusMethod(),
                StatusRequest.getDefaultInstance(),
                member,
                RetryPolicy.NEVER);
    }

    /// Delivers the member's status to `listener`, now and after every change, until either side
    /// closes the watch. It has no timeout.
    public StatusWatch watch(Endpoint member, Consumer<MemberStatus> listener) {
        return StatusWatch.start(callContext.connections(), member, listener);
    }

    /// Bootstraps a cluster on a member that does not belong to one.
    ///
    /// @param initialVoters the initial members, all of them voters; empty for this member alone
    public CompletableFuture<Membership> init(Endpoint member, List<MemberAddress> initialVoters) {
        return one(
                        AdminServiceGrpc.getInitMethod(),
                        InitRequest.newBuilder().addAllMembers(initialVoters).build(),
                        member,
                        RetryPolicy.IF_NOT_APPLIED)
                .thenApply(MembershipResponse::getMembership);
    }

    /// Adds a learner: a member that receives the log and does not vote.
    public CompletableFuture<Membership> addLearner(AddLearnerRequest request) {
        return change(AdminServiceGrpc.getAddLearnerMethod(), request, request.getExpected());
    }

    /// Promotes learners to voters, each once it has caught up.
    public CompletableFuture<Membership> promote(PromoteRequest request) {
        return change(AdminServiceGrpc.getPromoteMethod(), request, request.getExpected());
    }

    /// Replaces all voters by these, in one change.
    public CompletableFuture<Membership> changeMembership(ChangeMembershipRequest request) {
        return change(AdminServiceGrpc.getChangeMembershipMethod(), request, request.getExpected());
    }

    /// Removes voters or learners. Their ids are never reused.
    public CompletableFuture<Membership> remove(RemoveRequest request) {
        return change(AdminServiceGrpc.getRemoveMethod(), request, request.getExpected());
    }

    /// Updates the peer addresses of members. Restart them at the new addresses first.
    public CompletableFuture<Membership> move(MoveRequest request) {
        return change(AdminServiceGrpc.getMoveMethod(), request, request.getExpected());
    }

    /// Transfers leadership to the most up-to-date of the other voters. Not retried if it may have
    /// succeeded, because the new leader would transfer leadership again.
    public CompletableFuture<TransferResponse> transfer() {
        return transfer(TransferRequest.getDefaultInstance(), RetryPolicy.IF_NOT_APPLIED);
    }

    /// Transfers leadership to this voter.
    public CompletableFuture<TransferResponse> transfer(long member) {
        return transfer(
                TransferRequest.newBuilder().setTo(member).build(),
                member == 0 ? RetryPolicy.IF_NOT_APPLIED : RetryPolicy.IDEMPOTENT);
    }

    private CompletableFuture<TransferResponse> transfer(
            TransferRequest request, RetryPolicy retryPolicy) {
        return callContext.call(
                new CallRequest<>(
                        AdminServiceGrpc.getTransferMethod(),
                        request,
                        new Target.Leader(),
                        retryPolicy),
                time);
    }

    /// Triggers a Raft snapshot on this member.
    ///
    /// @return the last entry in the snapshot
    public CompletableFuture<EntryId> snapshot(Endpoint member) {
        return one(
                        AdminServiceGrpc.getSnapshotMethod(),
                        SnapshotRequest.getDefaultInstance(),
                        member,
                        RetryPolicy.IDEMPOTENT)
                .thenApply(SnapshotResponse::getSnapshot);
    }

    /// Streams a snapshot of this member's whole store to `to`. It can be restored as a new cluster
    /// with `balsa snapshot restore`, or by etcd. It has no timeout.
    public SnapshotDownload downloadSnapshot(Endpoint member, OutputStream to) {
        return SnapshotDownload.start(callContext, member, to);
    }

    private <Q, A> CompletableFuture<A> one(
            MethodDescriptor<Q, A> method, Q message, Endpoint member, RetryPolicy retryPolicy) {
        return callContext.call(
                new CallRequest<>(method, message, new Target.One(member), retryPolicy), time);
    }

    /// A retried compare-and-set would be rejected, as if the first attempt had failed.
    private <Q> CompletableFuture<Membership> change(
            MethodDescriptor<Q, MembershipResponse> method, Q message, EntryId expected) {
        var retryPolicy =
                expected.equals(EntryId.getDefaultInstance())
                        ? RetryPolicy.IDEMPOTENT
                        : RetryPolicy.IF_NOT_APPLIED;
        return callContext
                .call(new CallRequest<>(method, message, new Target.Leader(), retryPolicy), time)
                .thenApply(MembershipResponse::getMembership);
    }
}
