package io.balsa.raft.node.loop;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage.ChangeOutcome;
import io.balsa.raft.net.PeerMessage.GroupChange;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.RejectionExceptions;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Membership changes and leadership transfers that this member's core has not completed yet. Runs
/// on the event loop only.
final class PendingChanges {
    private final MemberId self;
    private final Raft raft;
    private final FutureCompleter replies;
    private final Map<Long, Consumer<ChangeOutcome>> changes = new HashMap<>();
    private final Map<Long, CompletableFuture<MembershipEntry>> own = new HashMap<>();
    private final Map<Long, CompletableFuture<Void>> permissions = new HashMap<>();
    private final Queue<Runnable> completions = new ArrayDeque<>();
    private long last;

    PendingChanges(MemberId self, Raft raft, FutureCompleter replies) {
        this.self = self;
        this.replies = replies;
        this.raft = raft;
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    void createGroup(Inbox.Item.CreateGroup<?> item, Consumer<Event> step) {
        var rejection = raft.bootstrapRejection(item.first());
        if (rejection == null) {
            step.accept(new Event.Bootstrapped(item.first()));
            completions.add(() -> item.begun().complete(null));
        } else {
            completions.add(failing(item.begun(), rejection));
        }
    }

    /// Registers a local caller's change.
    Event change(GroupChange what, CompletableFuture<MembershipEntry> future) {
        var number = last + 1;
        own.put(number, future);
        return change(
                what,
                outcome -> {
                    own.remove(number);
                    completions.add(completing(future, outcome));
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
            case GroupChange.CatchUp unused ->
                    throw new IllegalArgumentException("the core does not handle catch-up waits");
        };
    }

    /// Returns a task that completes `future`; it can run on any thread.
    Runnable completing(CompletableFuture<MembershipEntry> future, ChangeOutcome outcome) {
        return switch (outcome) {
            case ChangeOutcome.Done(var membership) -> () -> future.complete(membership);
            case ChangeOutcome.Rejected(var reason) -> failing(future, reason);
            case ChangeOutcome.Pending() -> () -> {};
        };
    }

    private Runnable failing(CompletableFuture<?> future, ChangeRejection reason) {
        var rejection = RejectionExceptions.asException(reason, raft.membership());
        return () -> future.completeExceptionally(rejection);
    }

    void decideTrust(Inbox.Item.TrustDecision<?> item, Consumer<Event> step) {
        var event = item.event().apply(++last);
        var obstacle = event instanceof Event.RecoveryForced ? recoveryObstacle() : null;
        if (obstacle == null) {
            permissions.put(last, item.future());
            step.accept(event);
        } else {
            completions.add(() ->
                    item.future()
                            .completeExceptionally(
                                    new IllegalStateException(
                                            "cannot force a recovery: " + obstacle)));
        }
    }

    private @Nullable String recoveryObstacle() {
        if (raft.leader() != null) {
            return "member %s leads the group; change the membership instead"
                    .formatted(raft.leader());
        }
        if (!raft.membership().isMember(self)) {
            return "this member is not in the membership of its log; use another";
        }
        return raft.disk() == DiskState.WRITABLE
                ? null
                : "this member's disk does not accept writes";
    }

    void onDone(Effect.RevertNoted done) {
        var future = permissions.remove(done.change());
        if (future != null) {
            completions.add(() -> future.complete(null));
        } else {
            end(done.change(), new ChangeOutcome.Done(raft.membershipEntry()));
        }
    }

    void onDone(Effect.ChangeDone done) {
        end(
                done.change(),
                new ChangeOutcome.Done(new MembershipEntry(done.id(), done.membership())));
    }

    void onReject(Effect.RejectChange rejected) {
        var permission = permissions.remove(rejected.change());
        if (permission != null) {
            completions.add(failing(permission, rejected.reason()));
        } else {
            end(rejected.change(), new ChangeOutcome.Rejected(rejected.reason()));
        }
    }

    void onDone(Effect.TransferDone done) {
        end(done.transfer(), new ChangeOutcome.Done(raft.membershipEntry()));
    }

    void onReject(Effect.RejectTransfer rejected) {
        end(rejected.transfer(), new ChangeOutcome.Rejected(rejected.reason()));
    }

    private void end(long change, ChangeOutcome outcome) {
        var onEnd = changes.remove(change);
        if (onEnd != null) {
            onEnd.accept(outcome);
        }
    }

    /// Runs a completion on another thread.
    void reply(Runnable completion) {
        replies.complete(completion);
    }

    /// Completes the futures. Called after the new state is published.
    void completeAll() {
        while (!completions.isEmpty()) {
            replies.complete(completions.remove());
        }
    }

    void failAll(RaftException.Stopped maybeApplied) {
        completeAll();
        own.values().forEach(future -> future.completeExceptionally(maybeApplied));
        permissions.values().forEach(future -> future.completeExceptionally(maybeApplied));
        permissions.clear();
        changes.clear();
        own.clear();
    }
}
