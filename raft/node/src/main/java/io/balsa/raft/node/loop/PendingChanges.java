package io.balsa.raft.node.loop;

import io.balsa.raft.core.ChangeRejection;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.Raft;
import io.balsa.raft.node.PeerMessage.ChangeOutcome;
import io.balsa.raft.node.PeerMessage.GroupChange;
import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.apply.CallerReplies;
import io.balsa.raft.node.apply.RefusalExceptions;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Membership changes and leadership transfers that this member's core has not completed yet. Runs
/// on the event loop only.
final class PendingChanges {
    private final Raft raft;
    private final CallerReplies replies;
    private final Map<Long, Consumer<ChangeOutcome>> changes = new HashMap<>();
    private final Map<Long, CompletableFuture<MembershipEntry>> own = new HashMap<>();
    private final Map<Long, CompletableFuture<Void>> permissions = new HashMap<>();
    private final Queue<Runnable> answers = new ArrayDeque<>();
    private long last;

    PendingChanges(Raft raft, CallerReplies replies) {
        this.replies = replies;
        this.raft = raft;
    }

    void createGroup(Inbox.Item.CreateGroup<?> item, Consumer<Event> step) {
        var obstacle = raft.bootstrapRejection(item.first());
        if (obstacle == null) {
            step.accept(new Event.Bootstrapped(item.first()));
            answers.add(() -> item.begun().complete(null));
        } else {
            answers.add(failing(item.begun(), obstacle));
        }
    }

    /// Registers a local caller's change.
    Event change(GroupChange what, CompletableFuture<MembershipEntry> answer) {
        var number = last + 1;
        own.put(number, answer);
        return change(
                what,
                outcome -> {
                    own.remove(number);
                    answers.add(answering(answer, outcome));
                });
    }

    /// Registers a change; `onEnd` is called with its outcome.
    Event change(GroupChange what, Consumer<ChangeOutcome> onEnd) {
        changes.put(++last, onEnd);
        return switch (what) {
            case GroupChange.ChangeMembership(var change, var expected) ->
                    new Event.MembershipChangeRequested(last, change, expected);
            case GroupChange.TransferLeadership(var to) -> new Event.TransferRequested(last, to);
            case GroupChange.AllowRevert(var member, var isAllowed) ->
                    new Event.RevertAllowed(last, member, isAllowed);
            case GroupChange.CatchUp _ ->
                    throw new IllegalArgumentException("the core does not handle catch-up waits");
        };
    }

    /// Returns a task that completes `future`; it can run on any thread.
    Runnable answering(CompletableFuture<MembershipEntry> answer, ChangeOutcome outcome) {
        return switch (outcome) {
            case ChangeOutcome.Done(var membership) -> () -> answer.complete(membership);
            case ChangeOutcome.Rejected(var reason) -> failing(answer, reason);
            case ChangeOutcome.Pending() -> () -> {};
        };
    }

    private Runnable failing(CompletableFuture<?> answer, ChangeRejection reason) {
        var refusal = RefusalExceptions.asException(reason, raft.membership());
        return () -> answer.completeExceptionally(refusal);
    }

    Event decideTrust(Inbox.Item.TrustDecision<?> item) {
        permissions.put(++last, item.answer());
        return item.event().apply(last);
    }

    void onDone(Effect.RevertNoted done) {
        var answer = permissions.remove(done.change());
        if (answer != null) {
            answers.add(() -> answer.complete(null));
        } else {
            end(done.change(), new ChangeOutcome.Done(raft.membershipEntry()));
        }
    }

    void onDone(Effect.ChangeDone done) {
        end(
                done.change(),
                new ChangeOutcome.Done(new MembershipEntry(done.id(), done.membership())));
    }

    void onRefuse(Effect.RejectChange refused) {
        var permission = permissions.remove(refused.change());
        if (permission != null) {
            answers.add(failing(permission, refused.reason()));
        } else {
            end(refused.change(), new ChangeOutcome.Rejected(refused.reason()));
        }
    }

    void onDone(Effect.TransferDone done) {
        end(done.transfer(), new ChangeOutcome.Done(raft.membershipEntry()));
    }

    void onRefuse(Effect.RejectTransfer refused) {
        end(refused.transfer(), new ChangeOutcome.Rejected(refused.reason()));
    }

    private void end(long change, ChangeOutcome outcome) {
        var onEnd = changes.remove(change);
        if (onEnd != null) {
            onEnd.accept(outcome);
        }
    }

    /// Runs a completion on another thread.
    void reply(Runnable answer) {
        replies.give(answer);
    }

    /// Completes the futures. Called after the new state is published.
    void answer() {
        while (!answers.isEmpty()) {
            replies.give(answers.remove());
        }
    }

    void refuseAll(RaftException.Stopped perhaps) {
        answer();
        own.values().forEach(answer -> answer.completeExceptionally(perhaps));
        permissions.values().forEach(answer -> answer.completeExceptionally(perhaps));
        permissions.clear();
        changes.clear();
        own.clear();
    }
}
