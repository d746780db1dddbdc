package io.balsa.raft.testkit.simulation;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.testkit.checker.Violation;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Sends an operator's requests and checks the responses.
final class OperatorRequests<R> {
    private final SimulatedGroup<R> group;

    OperatorRequests(SimulatedGroup<R> group) {
        this.group = group;
    }

    /// Requests a change from `member`. If it reports success, the change must be committed and
    /// complete.
    void send(SimulatedMember<R> member, MembershipChange change, @Nullable EntryId expected) {
        submit(member, change, expected, this::checkDone);
    }

    /// Requests a change that must be rejected.
    void sendInvalid(
            SimulatedMember<R> member, MembershipChange change, @Nullable EntryId expected) {
        group.coverage().count("operator: INVALID_CHANGE");
        submit(
                member,
                change,
                expected,
                done ->
                        group.checker()
                                .fail(
                                        new Violation(
                                                "OnlyWhatIsSafe",
                                                "%s succeeded with %s".formatted(change, done))));
    }

    private void submit(
            SimulatedMember<R> member,
            MembershipChange change,
            @Nullable EntryId expected,
            Consumer<MembershipEntry> onDone) {
        var description = "%s receives the request %s".formatted(member.id(), change);
        group.note(description.hashCode(), description);
        member.reach((process, incarnation) -> {
            var membership = incarnation.node().membership();
            var response =
                    expected == null
                            ? membership.change(change)
                            : membership.change(change, expected);
            observe(response, "changes", process::isAlive, onDone);
        });
    }

    /// Asks `member` to transfer leadership to `to`, or to the member with the longest log if that
    /// is null.
    void sendTransfer(SimulatedMember<R> member, @Nullable MemberId to) {
        member.reach((process, incarnation) -> {
            var membership = incarnation.node().membership();
            var response =
                    to == null
                            ? membership.transferLeadership()
                            : membership.transferLeadership(to);
            observe(response, "transfers", process::isAlive, unused -> {});
        });
    }

    /// Asks `member` to readmit `lost` with the data that it has.
    void sendAllowRevert(SimulatedMember<R> member, MemberId lost) {
        member.reach((process, incarnation) ->
                observe(
                        incarnation.node().membership().allowNextRevert(lost, true),
                        "allowances",
                        process::isAlive,
                        unused -> {}));
    }

    private <T> void observe(
            CompletableFuture<T> response,
            String what,
            BooleanSupplier isAlive,
            Consumer<T> onDone) {
        var unused =
                response.whenComplete((done, failure) -> {
                    if (!isAlive.getAsBoolean()) {
                        return;
                    }
                    if (failure == null) {
                        group.note("operator: " + what + " done");
                        onDone.accept(done);
                    } else {
                        group.note("operator: " + what + " " + nameOf(failure));
                    }
                });
    }

    private String nameOf(Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : failure;
        var reason = cause == null ? failure : cause;
        if (reason instanceof RaftException.ChangeRejected rejected) {
            return "rejected: " + rejected.reason().getClass().getSimpleName();
        }
        if (!(reason instanceof RaftException)) {
            group.checker()
                    .fail(
                            new Violation(
                                    "OnlyKnownFailures",
                                    "an operator request failed with " + reason));
        }
        return "rejected: " + reason.getClass().getSimpleName();
    }

    private void checkDone(MembershipEntry done) {
        if (done.membership().isJoint() || !group.checker().groupLogs().isCommitted(done)) {
            group.checker()
                    .fail(
                            new Violation(
                                    "ChangesAreCommitted",
                                    "%s is reported as done but is not".formatted(done)));
        }
    }
}
