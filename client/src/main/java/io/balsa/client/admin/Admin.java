package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.BlockingCalls;

import java.time.Duration;
import java.util.List;

/// The blocking form of [AsyncAdmin]. Thread-safe. Every method throws a [CallFailure] if the call
/// fails or times out.
public final class Admin {
    private final AsyncAdmin admin;

    /// Makes the calls of an [AsyncAdmin], with its timeout, and waits for their results.
    public Admin(AsyncAdmin admin) {
        this.admin = admin;
    }

    /// A copy with a different timeout per call.
    public Admin withTimeout(Duration timeout) {
        return new Admin(admin.withTimeout(timeout));
    }

    /// See [AsyncAdmin#withExpected].
    public Admin withExpected(EntryId membership) {
        return new Admin(admin.withExpected(membership));
    }

    /// See [AsyncAdmin#status].
    public MemberStatus status(Endpoint member) {
        return BlockingCalls.read(admin.status(member));
    }

    /// See [AsyncAdmin#health].
    public ClusterHealth health(Endpoint member) {
        return BlockingCalls.read(admin.health(member));
    }

    /// See [AsyncAdmin#init].
    public Membership init(Endpoint member, List<MemberAddress> initialVoters) {
        return BlockingCalls.change(admin.init(member, initialVoters));
    }

    /// See [AsyncAdmin#addLearner(MemberAddress, Promotion)].
    public Membership addLearner(MemberAddress member, Promotion promotion) {
        return BlockingCalls.change(admin.addLearner(member, promotion));
    }

    /// See [AsyncAdmin#addLearner(MemberAddress, Promotion, Duration)].
    public Membership addLearner(MemberAddress member, Promotion promotion, Duration catchUp) {
        return BlockingCalls.change(admin.addLearner(member, promotion, catchUp));
    }

    /// See [AsyncAdmin#promote].
    public Membership promote(List<Long> learners) {
        return BlockingCalls.change(admin.promote(learners));
    }

    /// See [AsyncAdmin#changeMembership].
    public Membership changeMembership(List<MemberAddress> voters, OtherMembers others) {
        return BlockingCalls.change(admin.changeMembership(voters, others));
    }

    /// See [AsyncAdmin#remove].
    public Membership remove(List<Long> members) {
        return BlockingCalls.change(admin.remove(members));
    }

    /// See [AsyncAdmin#removeWhenSafe].
    public Membership removeWhenSafe(List<Long> members) {
        return BlockingCalls.change(admin.removeWhenSafe(members));
    }

    /// See [AsyncAdmin#move].
    public Membership move(List<MemberAddress> members) {
        return BlockingCalls.change(admin.move(members));
    }

    /// See [AsyncAdmin#transfer()].
    public TransferResult transfer() {
        return BlockingCalls.change(admin.transfer());
    }

    /// See [AsyncAdmin#transfer(long)].
    public TransferResult transfer(long member) {
        return BlockingCalls.change(admin.transfer(member));
    }

    /// See [AsyncAdmin#snapshot].
    public EntryId snapshot(Endpoint member) {
        return BlockingCalls.change(admin.snapshot(member));
    }

    /// See [AsyncAdmin#revisionTimes].
    public List<TimeMark> revisionTimes(Endpoint member) {
        return BlockingCalls.read(admin.revisionTimes(member));
    }
}
