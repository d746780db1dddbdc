package io.balsa.raft.node.loop;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.apply.PendingRequest.Read;
import io.balsa.raft.node.apply.RejectionExceptions;
import io.balsa.raft.node.limit.QueueBudget;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// The requests of local callers that wait for a leader: there was none, or it was handing over.
/// Runs on the event loop only.
///
/// A rejected request has had no effect, so it can be submitted again. That happens as soon as a
/// new leader is known, and otherwise once per heartbeat interval, because a follower does not
/// learn that a transfer has timed out. A request that expires here fails with
/// [RaftException.NoLeader]. As many may wait as fit into the inbox.
///
/// **Waiting never reorders commands.** New ones queue behind those that wait. If one that was
/// already in flight is appended, the earlier ones fail.
final class LeaderWait<R> {
    private final Raft raft;
    private final FutureCompleter replies;
    private final long retryNanos;
    private final QueueBudget budget;

    /// By the id of their proposal, which is the order in which they were submitted.
    private final TreeMap<Long, List<Command<R>>> proposals = new TreeMap<>();

    private final List<Read<?>> reads = new ArrayList<>();

    /// Those of the above that have not expired.
    private final Set<PendingRequest> waiting = Collections.newSetFromMap(new IdentityHashMap<>());

    private Rejection lastReason = new Rejection.NotLeader(null);
    private long lastAppended;
    private long retryAt = Long.MIN_VALUE;
    private long retriedTerm;

    LeaderWait(RaftSetup<R> setup, Raft raft, FutureCompleter replies) {
        this.raft = raft;
        this.replies = replies;
        retryNanos = setup.timing().heartbeatNanos();
        budget = QueueBudget.ofRequests("requests waiting for a leader", setup.nodeLimits());
    }

    boolean isEmpty() {
        return proposals.isEmpty() && reads.isEmpty();
    }

    /// The size of the commands that wait.
    long bytes() {
        return budget.bytes();
    }

    // ---- In ----

    /// Lets the commands of a rejected proposal wait, or fails them.
    void onRejected(long proposal, List<Command<R>> commands, Rejection reason) {
        var kept = keep(commands, reason);
        if (!kept.isEmpty()) {
            proposals.put(proposal, kept);
        }
    }

    /// Lets rejected reads wait, or fails them.
    void onRejected(List<Read<?>> queries, Rejection reason) {
        reads.addAll(keep(queries, reason));
    }

    /// Takes a new proposal as if it was rejected, if earlier ones wait. Returns whether it has.
    boolean queuesBehind(long proposal, List<Command<R>> commands) {
        if (proposals.isEmpty()) {
            return false;
        }
        onRejected(proposal, commands, lastReason);
        return true;
    }

    /// A leader has appended this proposal, or may have.
    void onAppended(long proposal) {
        lastAppended = Math.max(lastAppended, proposal);
    }

    private <T extends PendingRequest> List<T> keep(List<T> requests, Rejection reason) {
        var failure = RejectionExceptions.asException(reason);
        var kept = new ArrayList<T>();
        var failed = new ArrayList<T>();
        for (var request : requests) {
            var waits = failure instanceof RaftException.NoLeader && request.waitsForLeader();
            (waits ? kept : failed).add(request);
        }
        if (!failed.isEmpty()) {
            replies.reject(failed, failure);
        }
        if (kept.isEmpty()) {
            return kept;
        }
        var limit = budget.add(kept.size(), kept.stream().mapToLong(LeaderWait::bytes).sum());
        if (limit != null) {
            replies.reject(kept, limit.exceeded());
            return new ArrayList<>();
        }
        waiting.addAll(kept);
        lastReason = reason;
        return kept;
    }

    // ---- Out ----

    /// When to call [#retry]; not before `now`.
    long deadline(long now) {
        if (isEmpty()) {
            return Long.MAX_VALUE;
        }
        return raft.leader() != null && raft.term() != retriedTerm ? now : Math.max(now, retryAt);
    }

    /// When the loop must wake for that. Without a leader there is nothing to retry, and thousands
    /// of groups may wait at once.
    long wakeAt(long now) {
        return !isEmpty() && canRetry() ? deadline(now) : Long.MAX_VALUE;
    }

    private boolean canRetry() {
        return raft.leader() != null || EventLoop.isRemoved(raft);
    }

    /// The requests for another attempt.
    ///
    /// @param proposals in order
    record Retry<R>(List<List<Command<R>>> proposals, List<Read<?>> reads) {}

    /// Forgets the requests that have ended, and gives up those that are worth another attempt.
    ///
    /// @param lastInFlight the last proposal that a leader has yet to respond to; 0 for none
    Retry<R> retry(long now, long lastInFlight) {
        retryAt = now + retryNanos;
        var overtaken = proposals.headMap(lastAppended);
        overtaken.values().forEach(commands -> commands.forEach(this::expire));
        proposals.values().forEach(commands -> commands.removeIf(this::hasEnded));
        proposals.values().removeIf(List::isEmpty);
        reads.removeIf(this::hasEnded);

        var retry = new Retry<R>(new ArrayList<>(), new ArrayList<>());
        if (!canRetry()) {
            return retry;
        }
        retriedTerm = raft.term();
        retry.reads.addAll(reads);
        reads.forEach(this::remove);
        reads.clear();
        if (!proposals.isEmpty() && lastInFlight < proposals.firstKey()) {
            retry.proposals.addAll(proposals.values());
            proposals.values().forEach(commands -> commands.forEach(this::remove));
            proposals.clear();
        }
        return retry;
    }

    private boolean hasEnded(PendingRequest request) {
        if (request.isDone()) {
            remove(request);
        }
        return !waiting.contains(request);
    }

    /// Fails `request` if it is waiting here, and returns whether it was.
    boolean expire(PendingRequest request) {
        var wasWaiting = remove(request);
        if (wasWaiting) {
            replies.reject(List.of(request), RejectionExceptions.asException(lastReason));
        }
        return wasWaiting;
    }

    private boolean remove(PendingRequest request) {
        var wasWaiting = waiting.remove(request);
        if (wasWaiting) {
            budget.remove(1, bytes(request));
        }
        return wasWaiting;
    }

    private static long bytes(PendingRequest request) {
        return request instanceof Command<?> command ? command.bytes() : 0;
    }

    void failAll(RaftException.Stopped notApplied) {
        proposals.values().forEach(commands -> commands.forEach(each -> each.fail(notApplied)));
        reads.forEach(read -> read.fail(notApplied));
    }
}
