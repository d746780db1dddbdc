package io.balsa.raft.node.loop;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage.ChangeOutcome;
import io.balsa.raft.net.PeerMessage.ChangeRequest;
import io.balsa.raft.net.PeerMessage.ChangeResponse;
import io.balsa.raft.net.PeerMessage.GroupChange;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.apply.RejectionExceptions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Membership changes and leadership transfers that are forwarded to the leader: those of local
/// callers until the leader responds, and those that this member received as leader. Runs on the
/// event loop only.
///
/// A change may take long, because a learner must catch up. So the sender retries periodically, and
/// the leader responds with the current outcome. It remembers each request, and never executes a
/// change twice.
final class ForwardedChanges {
    /// How many local requests may be waiting for the leader.
    private static final int WAITING_MAX = 1_024;

    /// How many requests per member the leader remembers; more than a sender can have pending.
    private static final int REMEMBERED_MAX = 4 * WAITING_MAX;

    /// How long to wait for any response from the leader, in maximum election timeouts.
    private static final int RESPONSE_TIMEOUT_ELECTIONS = 10;

    private final Raft raft;
    private final Timing timing;
    private final PeerTransport.Link link;
    private final PendingChanges changes;
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private final Map<MemberId, Map<Long, ChangeOutcome>> received = new TreeMap<>();
    private long last;

    /// A local request that `leader` has not completed yet.
    private static final class Waiting {
        private final MemberId leader;
        private final ChangeRequest request;
        private final CompletableFuture<MembershipEntry> future;
        private long retryAt;
        private long expiresAt;
        private boolean isLeaderGone;

        Waiting(MemberId leader, ChangeRequest request, CompletableFuture<MembershipEntry> future) {
            this.leader = leader;
            this.request = request;
            this.future = future;
        }
    }

    /// @param first the start of the request ids, chosen to differ from those before a restart
    ForwardedChanges(
            Timing timing, Raft raft, PeerTransport.Link link, PendingChanges changes, long first) {
        this.timing = timing;
        this.raft = raft;
        this.link = link;
        this.changes = changes;
        last = first;
    }

    // ---- Local requests ----

    /// Forwards a change to `leader`.
    void forward(
            GroupChange what,
            MemberId leader,
            CompletableFuture<MembershipEntry> future,
            long now) {
        if (waiting.size() >= WAITING_MAX) {
            var rejection =
                    RejectionExceptions.overloaded(
                            "changes waiting for the leader", "forwardedChangesMax", WAITING_MAX);
            changes.reply(() -> future.completeExceptionally(rejection));
            return;
        }
        var request = new ChangeRequest(++last, raft.term(), what);
        var pending = new Waiting(leader, request, future);
        pending.expiresAt = responseDeadline(now);
        waiting.put(last, pending);
        send(pending, now);
    }

    private void send(Waiting pending, long now) {
        pending.retryAt = now + timing.electionMinNanos();
        link.send(pending.leader, pending.request);
    }

    private long responseDeadline(long now) {
        return now + RESPONSE_TIMEOUT_ELECTIONS * timing.electionMaxNanos();
    }

    void onResponse(MemberId from, ChangeResponse message, long now) {
        var pending = waiting.get(message.change());
        if (pending == null || !pending.leader.equals(from)) {
            return;
        }
        if (!(message.outcome() instanceof ChangeOutcome.Pending)) {
            waiting.remove(message.change());
            changes.reply(changes.completing(pending.future, message.outcome()));
        } else if (!pending.isLeaderGone) {
            pending.expiresAt = responseDeadline(now);
        }
    }

    /// Retries requests, and fails those that get no response.
    void poll(long now) {
        if (waiting.isEmpty()) {
            return;
        }
        for (var pending : List.copyOf(waiting.values())) {
            if (!pending.isLeaderGone && isGone(pending)) {
                // Its response may be in flight, or lost.
                pending.isLeaderGone = true;
                pending.expiresAt = Math.min(pending.expiresAt, now + timing.electionMaxNanos());
                pending.retryAt = now;
            }
            if (pending.future.isDone()) {
                waiting.remove(pending.request.change()); // The caller has timed out or cancelled.
            } else if (pending.expiresAt <= now) {
                waiting.remove(pending.request.change());
                changes.reply(timeoutCompletion(pending));
            } else if (pending.retryAt <= now) {
                send(pending, now);
            }
        }
    }

    private Runnable timeoutCompletion(Waiting pending) {
        if (pending.request.what() instanceof GroupChange.CatchUp) {
            var lost = new ChangeOutcome.Rejected(new ChangeRejection.LeadershipLost());
            return changes.completing(pending.future, lost);
        }
        var unknown =
                new RaftException.OutcomeUnknown(
                        "no response from the leader (member %s), which may have made the"
                                        .formatted(pending.leader)
                                + " change; check the membership before retrying");
        return () -> pending.future.completeExceptionally(unknown);
    }

    /// Whether the term has changed or this member was removed.
    private boolean isGone(Waiting pending) {
        return raft.term() > pending.request.term() || EventLoop.isRemoved(raft);
    }

    /// The time of the next [#poll].
    long deadline() {
        var next = Long.MAX_VALUE;
        for (var pending : waiting.values()) {
            next = Math.min(next, Math.min(pending.retryAt, pending.expiresAt));
        }
        return next;
    }

    void failAll(RaftException.Stopped maybeApplied) {
        waiting.values().forEach(pending -> pending.future.completeExceptionally(maybeApplied));
        waiting.clear();
    }

    // ---- Requests from other members ----

    /// Handles a forwarded change, which may be a retry. A leader of another term cannot know
    /// whether the change was made, so it does not respond, and the sender times out.
    ///
    /// @param core processes events
    void onRequest(MemberId sender, ChangeRequest message, Consumer<Event> core) {
        var known = received.getOrDefault(sender, Map.of()).get(message.change());
        if (known != null) {
            link.send(sender, new ChangeResponse(message.change(), known));
        } else if (message.what() instanceof GroupChange.CatchUp(var member, var lagEntriesMax)) {
            link.send(
                    sender, new ChangeResponse(message.change(), caughtUp(member, lagEntriesMax)));
        } else if (message.term() == raft.term() && raft.membership().isMember(sender)) {
            remember(sender, message.change(), new ChangeOutcome.Pending());
            core.accept(
                    changes.change(
                            message.what(),
                            outcome -> {
                                remember(sender, message.change(), outcome);
                                link.send(sender, new ChangeResponse(message.change(), outcome));
                            }));
        }
    }

    /// Stateless, because the sender polls.
    private ChangeOutcome caughtUp(MemberId member, long lagEntriesMax) {
        if (!(raft.role() instanceof Role.Leader)) {
            return new ChangeOutcome.Rejected(new ChangeRejection.LeadershipLost());
        }
        if (!raft.membership().isMember(member)) {
            return new ChangeOutcome.Rejected(new ChangeRejection.UnknownMember(member));
        }
        var last = raft.lastEntry().index();
        var matched = raft.matched().getOrDefault(member, member.equals(raft.leader()) ? last : 0L);
        return last - matched <= lagEntriesMax
                ? new ChangeOutcome.Done(raft.membershipEntry())
                : new ChangeOutcome.Pending();
    }

    private void remember(MemberId sender, long change, ChangeOutcome outcome) {
        if (!received.containsKey(sender)) {
            received.keySet().retainAll(raft.membership().members());
        }
        var outcomes = received.computeIfAbsent(sender, unused -> new LinkedHashMap<>());
        outcomes.put(change, outcome);
        if (outcomes.size() > REMEMBERED_MAX) {
            outcomes.entrySet().stream()
                    .filter(each -> !(each.getValue() instanceof ChangeOutcome.Pending))
                    .findFirst()
                    .ifPresent(oldest -> outcomes.remove(oldest.getKey()));
        }
    }
}
