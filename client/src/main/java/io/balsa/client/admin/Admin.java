package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.BlockingCalls;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.EntryId;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.Membership;
import io.balsa.wire.v1.MoveRequest;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.TransferResponse;

import java.time.Duration;
import java.util.List;

/// The blocking form of [AsyncAdmin]. Thread-safe. Every method throws a [CallFailure] if the call
/// fails or times out.
public final class Admin {
    private final AsyncAdmin admin;

    /// Internal. Use [io.balsa.client.BalsaClient#admin].
    public Admin(AsyncAdmin admin) {
        this.admin = admin;
    }

    /// A copy with a different timeout per call.
    public Admin withTimeout(Duration timeout) {
        return new Admin(admin.withTimeout(timeout));
    }

    /// See [AsyncAdmin#status].
    public MemberStatus status(Endpoint member) {
        return BlockingCalls.read(admin.status(member));
    }

    /// See [AsyncAdmin#init].
    public Membership init(Endpoint member, List<MemberAddress> initialVoters) {
        return BlockingCalls.change(admin.init(member, initialVoters));
    }

    /// See [AsyncAdmin#addLearner].
    public Membership addLearner(AddLearnerRequest request) {
        return BlockingCalls.change(admin.addLearner(request));
    }

    /// See [AsyncAdmin#promote].
    public Membership promote(PromoteRequest request) {
        return BlockingCalls.change(admin.promote(request));
    }

    /// See [AsyncAdmin#changeMembership].
    public Membership changeMembership(ChangeMembershipRequest request) {
        return BlockingCalls.change(admin.changeMembership(request));
    }

    /// See [AsyncAdmin#remove].
    public Membership remove(RemoveRequest request) {
        return BlockingCalls.change(admin.remove(request));
    }

    /// See [AsyncAdmin#move].
    public Membership move(MoveRequest request) {
        return BlockingCalls.change(admin.move(request));
    }

    /// See [AsyncAdmin#transfer()].
    public TransferResponse transfer() {
        return BlockingCalls.change(admin.transfer());
    }

    /// See [AsyncAdmin#transfer(long)].
    public TransferResponse transfer(long member) {
        return BlockingCalls.change(admin.transfer(member));
    }

    /// See [AsyncAdmin#snapshot].
    public EntryId snapshot(Endpoint member) {
        return BlockingCalls.change(admin.snapshot(member));
    }
}
