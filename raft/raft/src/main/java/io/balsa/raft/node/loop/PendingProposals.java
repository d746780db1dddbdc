package io.balsa.raft.node.loop;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.PendingBytes;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.apply.RejectionExceptions;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Proposed commands, until their log position is known: those of local callers, those forwarded to
/// the leader, and those that other members forwarded here. Runs on the event loop only, unless
/// stated otherwise.
///
/// The core gets them in as few events as possible, and only those that this member can complete.
final class PendingProposals<R> {
    private static final long NEVER = Long.MAX_VALUE;

    /// The size of the deduplication window for each member's proposals, divided among the groups
    /// of a process.
    private static final int REMEMBERED_MAX = 16_384;

    private static final int REMEMBERED_PER_GROUP_MIN = 64;

    /// A member's ids begin at random with each start, so ids this close are of the same process.
    private static final long SAME_PROCESS_DISTANCE = 1L << 32;

    /// How long commands wait for a new leader after the connection to theirs has failed, in
    /// maximum election timeouts.
    private static final int FAILOVER_TIMEOUT_ELECTIONS = 2;

    private final RaftSetup<R> setup;
    private final Raft raft;
    private final PeerTransport.Link link;
    private final Applier<R> applier;
    private final FutureCompleter replies;
    private final LeaderWait<R> leaderWait;
    private final Admission admission;
    private final ProposalBatcher batcher;
    private final PendingBytes unapplied = new PendingBytes();

    /// Local commands not yet submitted to the core.
    private final List<Command<R>> gathered = new ArrayList<>();

    /// Proposals of other members not yet submitted to the core.
    private final List<Event.Proposed> gatheredForeign = new ArrayList<>();

    // Of both kinds together.
    private int gatheredCommands;
    private long gatheredBytes;

    private long gatheredSince = NEVER;
    private long offeredSince = NEVER;
    private long submittedSince = NEVER;

    private final Map<Long, Own<R>> own = new HashMap<>();
    private final Map<Long, Foreign> foreign = new HashMap<>();

    /// The ids of each sender's latest proposals; empty once they are forgotten after its removal.
    private final Map<MemberId, Set<Long>> seen = new TreeMap<>();

    /// The last id of each sender that has left the window.
    private final Map<MemberId, Long> forgotten = new TreeMap<>();

    private final SequencedMap<Long, Forwarded<R>> forwarded = new LinkedHashMap<>();
    private long lastProposal;
    private long forwardedEntries;
    private long forwardedBytes;

    /// The last check of a proposal, before the core gets it.
    interface Admission {
        /// Why commands of this size cannot be taken now; null if they are.
        @Nullable Rejection admit(long bytes);
    }

    /// Commands of local callers.
    ///
    /// @param term only the leader of this term may accept them; 0 for any term
    record Own<R>(List<Command<R>> callers, long bytes, long term) {}

    /// Commands that `sender` forwarded, with its proposal id.
    private record Foreign(MemberId sender, long proposal, List<ByteBuffer> commands) {}

    /// Commands that were forwarded to `leader`, which has not responded yet.
    ///
    /// @param afterIndex the commit index at that time, which their entries would follow
    /// @param lateAt from when on a new leader means that this one is not going to respond
    /// @param brokenAt when the connection to the leader first failed; [#NEVER] if it has not
    private record Forwarded<R>(
            MemberId leader,
            long term,
            long afterIndex,
            long lateAt,
            long expiry,
            long brokenAt,
            Own<R> own) {
        Forwarded<R> broken(long now, long timeoutNanos) {
            var earlier = Math.min(expiry, now + timeoutNanos);
            return new Forwarded<>(
                    leader, term, afterIndex, now, earlier, Math.min(brokenAt, now), own);
        }
    }

    /// @param link the link to other members
    PendingProposals(
            RaftSetup<R> setup,
            Raft raft,
            Lanes<R> lanes,
            PeerTransport.Link link,
            FutureCompleter replies,
            LeaderWait<R> leaderWait,
            Admission admission) {
        this.admission = admission;
        this.leaderWait = leaderWait;
        this.setup = setup;
        this.raft = raft;
        this.link = link;
        this.replies = replies;
        applier = lanes.applier();
        batcher = new ProposalBatcher(raft, setup.limits(), lanes.writer(), applier);
        lastProposal = setup.environment().random().nextLong() >>> 8;
    }

    /// The id of the last proposal. Ids start at random, so that they differ from those before a
    /// restart.
    long lastNumber() {
        return lastProposal;
    }

    // ---- Batching ----

    /// Whether a small batch is waiting for more proposals. New ones then need not wake the loop,
    /// because it polls shortly. Can be called on any thread.
    boolean suppressesWakeUps() {
        return batcher.suppressesWakeUps();
    }

    /// Whether proposals are about to become entries.
    boolean isGathering() {
        return batcher.isOn();
    }

    /// Whether no command waits for the core or for the leader.
    boolean isEmpty() {
        return gatheredCommands == 0 && forwarded.isEmpty();
    }

    /// The size of the commands that wait for the leader or for the state machine.
    long waitingBytes() {
        return leaderWait.bytes() + forwardedBytes + unapplied.bytes(applier.appliedIndex());
    }

    /// The last proposal that was forwarded and has no response yet; 0 for none.
    long lastInFlight() {
        return forwarded.isEmpty() ? 0 : forwarded.lastEntry().getKey();
    }

    /// Prepares an iteration, before the loop drains new proposals.
    void poll(long waitNanosMin) {
        batcher.poll(waitNanosMin);
    }

    /// The time of the next check.
    long deadline() {
        return batcher.deadline();
    }

    // ---- To the core ----

    /// A command arrived at `time`.
    void noteOffer(long time) {
        offeredSince = Math.min(offeredSince, time);
    }

    /// The arrival time of the oldest proposal submitted to the core since the last call;
    /// [Long#MAX_VALUE] if it is not measured.
    long takeOffered() {
        var since = submittedSince;
        submittedSince = NEVER;
        return since;
    }

    /// Adds a local caller's command to the batch.
    void propose(Command<R> caller) {
        gathered.add(caller);
        gatheredCommands++;
        gatheredBytes += caller.bytes();
    }

    /// Proposes commands that belong together, after all earlier ones.
    ///
    /// @param core processes events
    void proposeTogether(Own<R> proposal, Consumer<Event> core) {
        submitGathered(core);
        if (proposal.term() != 0 && proposal.term() != raft.term()) {
            fail(proposal.callers(), RejectionExceptions.termMismatch(proposal.term()));
        } else {
            submit(proposal, core);
        }
    }

    /// Proposes commands again that have waited for a leader, ahead of all that are gathered.
    void retry(List<Command<R>> callers, Consumer<Event> core) {
        submit(new Own<>(callers, callers.stream().mapToLong(Command::bytes).sum(), 0), core);
    }

    /// Handles commands that another member forwarded. The leader knows all members, because only
    /// it changes the membership. A non-member may be a former member, so it is told that its
    /// commands were rejected, unless they may have been appended before its removal.
    void onForwarded(MemberId sender, PeerMessage.Proposal message) {
        if (!raft.membership().isMember(sender)) {
            if (!mayBeDuplicate(sender, message.proposal())) {
                var rejection = new Rejection.NotLeader(null);
                link.send(sender, new PeerMessage.ProposalRejected(message.proposal(), rejection));
            }
        } else if (isNew(sender, message.proposal())) {
            foreign.put(
                    ++lastProposal, new Foreign(sender, message.proposal(), message.commands()));
            gatheredForeign.add(
                    new Event.Proposed(
                            lastProposal, message.count(), message.commandBytes(), message.term()));
            gatheredCommands += message.count();
            gatheredBytes += message.commandBytes();
        }
    }

    private boolean mayBeDuplicate(MemberId sender, long proposal) {
        var known = seen.get(sender);
        return known != null
                && (known.isEmpty() || known.contains(proposal) || isForgotten(sender, proposal));
    }

    private boolean isForgotten(MemberId sender, long proposal) {
        var last = forgotten.get(sender);
        return last != null && proposal <= last && last - proposal < SAME_PROCESS_DISTANCE;
    }

    /// A duplicated message must be appended only once. Only each member's latest proposals are
    /// remembered; an older one is dropped, because it may be a duplicate.
    private boolean isNew(MemberId sender, long proposal) {
        if (seen.getOrDefault(sender, Set.of()).isEmpty()) {
            seen.replaceAll((member, ids) -> raft.membership().isMember(member) ? ids : Set.of());
            seen.put(sender, new LinkedHashSet<>());
        }
        var known = requireNonNull(seen.get(sender));
        if (isForgotten(sender, proposal) || !known.add(proposal)) {
            return false;
        }
        var windowSize =
                Math.max(
                        REMEMBERED_PER_GROUP_MIN,
                        REMEMBERED_MAX / setup.environment().driver().members());
        while (known.size() > windowSize) {
            var oldest = known.iterator().next();
            known.remove(oldest);
            forgotten.put(sender, oldest);
        }
        return true;
    }

    /// Called after the inbox is drained. Submits the batch to the core, unless it is worth waiting
    /// for more. Returns since when its first proposal has been waiting.
    ///
    /// @param core processes events
    long flush(long now, Consumer<Event> core) {
        if (gatheredSince == NEVER && !gathered.isEmpty()) {
            gatheredSince = now;
        }
        var since = Math.min(now, gatheredSince);
        if (!batcher.holdsBack(now, gatheredCommands, gatheredBytes)) {
            submitGathered(core);
        }
        return since;
    }

    private void submitGathered(Consumer<Event> core) {
        gatheredSince = NEVER;
        gatheredForeign.forEach(proposed -> submit(proposed, core));
        gatheredForeign.clear();
        if (!gathered.isEmpty()) {
            split(gathered, setup.limits()).forEach(proposal -> submit(proposal, core));
            gathered.clear();
        }
        gatheredCommands = 0;
        gatheredBytes = 0;
        submittedSince = Math.min(submittedSince, offeredSince);
        offeredSince = NEVER;
    }

    /// Combines commands into as few proposals as possible. Each must fit into one message, because
    /// it may have to be forwarded.
    static <R> List<Own<R>> split(List<Command<R>> callers, Limits limits) {
        var all = List.copyOf(callers);
        var proposals = new ArrayList<Own<R>>();
        var first = 0;
        var bytes = 0L;
        for (var next = 0; next < all.size(); next++) {
            var size = all.get(next).bytes();
            if (next - first == limits.messageEntriesMax()
                    || (next > first && bytes + size > limits.messageBytesMax())) {
                proposals.add(new Own<>(all.subList(first, next), bytes, 0));
                first = next;
                bytes = 0;
            }
            bytes += size;
        }
        proposals.add(new Own<>(all.subList(first, all.size()), bytes, 0));
        return proposals;
    }

    private void submit(Own<R> proposal, Consumer<Event> core) {
        if (leaderWait.queuesBehind(++lastProposal, proposal.callers())) {
            return;
        }
        own.put(lastProposal, proposal);
        submit(
                new Event.Proposed(lastProposal, proposal.callers().size(), proposal.bytes(), 0),
                core);
    }

    /// Rejects new commands if the state machine is far behind, this member was removed, or
    /// `admission` says so.
    private void submit(Event.Proposed proposed, Consumer<Event> core) {
        var limit = setup.nodeLimits().unappliedBytesMax();
        if (EventLoop.isRemoved(raft)) {
            onRemoved(proposed.proposal());
            return;
        }
        var rejection =
                unapplied.bytes(applier.appliedIndex()) > limit
                        ? new Rejection.TooManyUnapplied(limit)
                        : admission.admit(proposed.bytes());
        if (rejection == null) {
            core.accept(proposed);
        } else {
            onReject(proposed.proposal(), rejection);
        }
    }

    /// A removed member gets no more responses. Members that forwarded commands to it wrongly take
    /// it for the leader.
    private void onRemoved(long proposal) {
        var pending = own.remove(proposal);
        if (pending != null) {
            fail(pending.callers(), RejectionExceptions.removed());
        } else {
            onReject(proposal, new Rejection.NotLeader(null));
        }
    }

    // ---- Outcomes ----

    /// Entries up to `index`, with `bytes` in total, were passed to the apply lane.
    void onCommit(long index, long bytes) {
        unapplied.add(index, bytes);
    }

    /// This member, as leader, has appended the commands. Returns their entries.
    List<Entry> onAccept(long proposal, EntryId first) {
        var pending = own.remove(proposal);
        if (pending != null) {
            leaderWait.onAppended(proposal);
            applier.expect(first, pending.callers());
            return entries(first, pending.callers(), Command::command);
        }
        var theirs = foreign.remove(proposal);
        if (theirs == null) {
            throw new IllegalStateException("an unknown proposal was accepted");
        }
        link.send(theirs.sender(), new PeerMessage.ProposalAccepted(theirs.proposal(), first));
        return entries(first, theirs.commands(), command -> command);
    }

    private static <T> List<Entry> entries(
            EntryId first, List<T> sources, Function<T, ByteBuffer> command) {
        var entries = new Entry[sources.size()];
        for (var at = 0; at < entries.length; at++) {
            var id = new EntryId(first.term(), first.index() + at);
            entries[at] = new Entry(id, Entry.Kind.COMMAND, command.apply(sources.get(at)));
        }
        return List.of(entries);
    }

    void onReject(long proposal, Rejection reason) {
        var pending = own.remove(proposal);
        if (pending != null) {
            leaderWait.onRejected(proposal, pending.callers(), reason);
        }
        var theirs = foreign.remove(proposal);
        if (theirs != null) {
            link.send(theirs.sender(), new PeerMessage.ProposalRejected(theirs.proposal(), reason));
        }
    }

    /// Forwards the commands to `leader`, and waits for its response until `expiry`.
    void onForward(long proposal, MemberId leader, long term, long now, long expiry) {
        var pending = own.remove(proposal);
        if (pending == null) {
            throw new IllegalStateException("an unknown proposal was forwarded");
        }
        var limit = checkForwardingLimits(pending);
        if (limit != null) {
            fail(pending.callers(), RejectionExceptions.asException(limit));
            return;
        }
        // A leader that hands over may reject them after its successor is known.
        var mayRetry = pending.callers().getFirst().waitsForLeader();
        var lateAt = mayRetry ? now + setup.timing().electionMinNanos() : now;
        forwarded.put(
                proposal,
                new Forwarded<>(leader, term, raft.commitIndex(), lateAt, expiry, NEVER, pending));
        forwardedEntries += pending.callers().size();
        forwardedBytes += pending.bytes();
        var commands = pending.callers().stream().map(Command::command).toList();
        link.send(leader, new PeerMessage.Proposal(proposal, term, commands));
    }

    /// The leader has appended commands of local callers.
    void onAccepted(PeerMessage.ProposalAccepted message) {
        var pending = forwarded.remove(message.proposal());
        if (pending != null) {
            settle(pending.own());
            leaderWait.onAppended(message.proposal());
            applier.expect(message.first(), pending.own().callers());
        }
    }

    void onRejected(PeerMessage.ProposalRejected message) {
        var pending = forwarded.remove(message.proposal());
        if (pending == null) {
            return;
        }
        settle(pending.own());
        var own = pending.own();
        if (own.term() != 0 && message.reason() instanceof Rejection.NotLeader) {
            fail(own.callers(), RejectionExceptions.termMismatch(own.term()));
        } else {
            leaderWait.onRejected(message.proposal(), own.callers(), message.reason());
        }
    }

    /// Rejects commands that the leader would reject anyway.
    private @Nullable Rejection checkForwardingLimits(Own<R> pending) {
        if (forwardedEntries + pending.callers().size() > setup.limits().uncommittedEntriesMax()) {
            return new Rejection.TooManyUncommitted(setup.limits().uncommittedEntriesMax());
        }
        if (forwardedBytes > 0
                && forwardedBytes + pending.bytes() > setup.limits().uncommittedBytesMax()) {
            return new Rejection.TooManyUncommittedBytes(setup.limits().uncommittedBytesMax());
        }
        return null;
    }

    /// The leader has responded to these commands, or never will.
    private void settle(Own<R> pending) {
        forwardedEntries -= pending.callers().size();
        forwardedBytes -= pending.bytes();
    }

    /// Ends the wait for responses that will not arrive. Once a later term has a leader, the log
    /// will show whether the commands were applied.
    void expire(long now) {
        if (forwarded.isEmpty()) {
            return;
        }
        for (var each = forwarded.entrySet().iterator(); each.hasNext(); ) {
            var proposal = each.next();
            var waiting = proposal.getValue();
            var callers = waiting.own().callers();
            if (waiting.term() < raft.term()
                    && waiting.lateAt() <= now
                    && raft.leader() != null
                    && !EventLoop.isRemoved(raft)) {
                applier.resolve(waiting.term(), waiting.afterIndex(), callers);
            } else if (waiting.expiry() <= now || hasOutlivedConnection(waiting)) {
                fail(callers, RejectionExceptions.noResponse(waiting.leader()));
            } else {
                continue;
            }
            leaderWait.onAppended(proposal.getKey());
            settle(waiting.own());
            each.remove();
        }
    }

    /// Whether the leader was still heard from well after the connection to it had failed. Then no
    /// election will decide the outcome.
    private boolean hasOutlivedConnection(Forwarded<R> waiting) {
        return waiting.brokenAt() != NEVER
                && raft.heardAt() > waiting.brokenAt() + setup.timing().heartbeatNanos();
    }

    /// The connection to `member` failed, so commands that were forwarded to it may be lost.
    void onUnreachable(MemberId member, long now) {
        var timeout = FAILOVER_TIMEOUT_ELECTIONS * setup.timing().electionMaxNanos();
        forwarded.replaceAll((unused, waiting) ->
                waiting.leader().equals(member) ? waiting.broken(now, timeout) : waiting);
    }

    void failAll(RaftException.Stopped unproposed, RaftException.Stopped inDoubt) {
        gathered.forEach(caller -> caller.fail(unproposed));
        own.values().forEach(pending -> fail(pending.callers(), unproposed));
        forwarded.values().forEach(pending -> fail(pending.own().callers(), inDoubt));
        own.clear();
        forwarded.clear();
    }

    private void fail(List<Command<R>> callers, RaftException reason) {
        replies.reject(callers, reason);
    }
}
