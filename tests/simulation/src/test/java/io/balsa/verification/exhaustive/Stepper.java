package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.RaftConfig;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.verification.exhaustive.ExploredMemberState.Inside;
import io.balsa.verification.exhaustive.ExploredMemberState.Outcome;
import io.balsa.verification.exhaustive.ExploredMemberState.Outside;
import io.balsa.verification.exhaustive.ExploredMemberState.Started;
import io.balsa.verification.exhaustive.ExploredMemberState.Taken;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Runs steps with the real core.
final class Stepper {
    private static final long LONG = 1L << 32;
    static final long HEARTBEAT = 1;
    private static final Timing TIMING = new Timing(HEARTBEAT, LONG, LONG + 1);

    private final Bounds bounds;
    private final Interner interner;
    private long coreSteps;

    Stepper(Bounds bounds, Interner interner) {
        this.bounds = bounds;
        this.interner = interner;
    }

    /// The number of steps that the core took, without those that led to a known state.
    long coreSteps() {
        return coreSteps;
    }

    ExploredMemberState start(Started started) {
        var outside = new Outside(started.found(), List.of(), started.found().terms());
        var raft = begun(started);
        return interner.intern(
                new ExploredMemberState(started, outside, Inside.of(raft), null, List.of()),
                raft,
                0);
    }

    private static Raft begun(Started started) {
        var config = new RaftConfig(started.self(), TIMING, Limits.DEFAULT);
        var raft = new Raft(config, started.found().found(), _ -> 1, new SplittableRandom(1));
        raft.start(0);
        raft.effects();
        return raft;
    }

    /// The possible outcomes of a step. The first is the one without a failure.
    List<Outcome> take(ExploredMemberState before, Step step) {
        coreSteps++;
        if (step instanceof Step.Crashes(var found)) {
            var images = bounds.afterCrash(before.outside.disk(), before.outside.inProgress());
            return List.of(crash(before, images.get(found), new int[0]));
        }
        return new Turn(before).take(step);
    }

    private Outcome crash(ExploredMemberState before, DiskImage found, int[] items) {
        return new Outcome(start(new Started(before.started.self(), found)), items, true, null);
    }

    /// One step, from the state `before`.
    private final class Turn {
        private final ExploredMemberState before;
        private final Raft raft;
        private final List<Taken> taken = new ArrayList<>();
        private final List<HistoryItem> items = new ArrayList<>();
        private final PendingConfirmation pendingConfirmation;
        private final List<Effect.Persist> inProgress;
        private DiskImage disk;
        private List<Long> log;
        private final List<Outcome> crashes = new ArrayList<>();
        private long now;
        private @Nullable String violation;

        Turn(ExploredMemberState before) {
            this.before = before;
            disk = before.outside.disk();
            inProgress = new ArrayList<>(before.outside.inProgress());
            log = before.outside.log();
            raft = begun(before.started);
            pendingConfirmation = new PendingConfirmation(bounds.requests(), raft);
            for (var earlier : before.history()) {
                now = earlier.at();
                pendingConfirmation.note(earlier.event());
                raft.step(now, earlier.event());
                raft.effects();
            }
        }

        List<Outcome> take(Step step) {
            var commit = raft.commitIndex();
            var term = raft.term();
            if (!before.isLeader || step instanceof Step.LosesItsQuorum) {
                now += 2 * LONG;
            }
            try {
                act(step);
                while (bounds.writesInProgressMax() == 0 && !inProgress.isEmpty()) {
                    bounds.afterCrash(disk, inProgress)
                            .forEach(found -> crashes.add(crash(before, found, numbers())));
                    finishWrite();
                }
            } catch (RuntimeException broken) {
                var rule = "NoExceptions: " + broken.getMessage();
                return List.of(new Outcome(null, new int[0], false, rule));
            }
            if (raft.term() < term || raft.commitIndex() < commit) {
                violation = "OnlyForward";
            }
            noteCommitted(commit);
            var last = (int) raft.commitIndex() - 1;
            var isByCounting = before.isLeader && raft.commitIndex() > commit;
            if (isByCounting && log.get(last) < raft.term()) {
                violation = "OnlyOwnTermIsCounted";
            }
            if (isLeader()) {
                items.add(new HistoryItem.Led(before.started.self(), raft.term()));
            }
            var outside = new Outside(disk, List.copyOf(inProgress), log);
            var after =
                    new ExploredMemberState(
                            before.started, outside, Inside.of(raft), before, taken);
            var outcomes = new ArrayList<Outcome>();
            outcomes.add(
                    new Outcome(interner.intern(after, raft, now), numbers(), false, violation));
            outcomes.addAll(crashes);
            return List.copyOf(outcomes);
        }

        private int[] numbers() {
            return items.stream().distinct().mapToInt(interner::intern).toArray();
        }

        private void act(Step step) {
            switch (step) {
                case Step.Receives(var sentMessage)
                        when pendingConfirmation.isDuplicateReadRequest(sentMessage) -> {}
                case Step.Receives(var sentMessage) ->
                        tell(
                                new Event.Received(
                                        sentMessage.from(),
                                        before.isLeader
                                                ? MessageNormalizer.received(
                                                        sentMessage.message(), now + LONG / 2)
                                                : sentMessage.message()));
                case Step.Campaigns() ->
                        tell(
                                bounds.preVotes()
                                        ? new Event.TimePassed()
                                        : new Event.ElectionRequested(false));
                case Step.LosesItsQuorum() -> tell(new Event.TimePassed());
                case Step.SendsHeartbeats() -> {
                    now += HEARTBEAT;
                    tell(new Event.TimePassed());
                }
                case Step.ReceivesRequest(var request) -> tell(request);
                case Step.FinishesAWrite() -> finishWrite();
                case Step.Crashes _ ->
                        throw new IllegalStateException("a crash is not a step of the core");
            }
        }

        private void finishWrite() {
            var write = inProgress.removeFirst();
            disk = disk.after(write);
            write.then().forEach(this::send);
            tell(new Event.Persisted(write.sequence()));
        }

        private void tell(Event event) {
            taken.add(new Taken(now, event));
            pendingConfirmation.note(event);
            raft.step(now, event);
            for (var effect : raft.effects()) {
                execute(effect);
            }
        }

        private void execute(Effect effect) {
            switch (effect) {
                case Effect.Persist write -> {
                    inProgress.add(MessageNormalizer.of(write, isLeader(), isLate()));
                    if (write.log() != null) {
                        noteLog(write.log().entries());
                    }
                }
                case Effect.Send send -> send(send);
                case Effect.Accept(_, var first) -> items.add(new HistoryItem.Created(first));
                case Effect.Configure(var id, _) -> items.add(new HistoryItem.Created(id));
                case Effect.Blank(var id) -> {
                    items.add(new HistoryItem.Created(id));
                    items.add(new HistoryItem.Elected(before.started.self(), id.term(), log));
                }
                case Effect.ReadAt(_, var index) -> items.add(new HistoryItem.ReadServed(index));
                default -> {}
            }
        }

        private boolean isLeader() {
            return raft.role() instanceof Role.Leader;
        }

        /// Whether this leader is waiting for responses to what it sends from now on.
        private boolean isLate() {
            return pendingConfirmation.isLate(log);
        }

        private void noteLog(LogSlice entries) {
            var changed = new ArrayList<>(log.subList(0, (int) entries.previous().index()));
            for (var at = entries.firstIndex(); at <= entries.lastIndex(); at++) {
                var previous = changed.isEmpty() ? 0 : changed.getLast();
                changed.add(entries.termAt(at));
                items.add(new HistoryItem.Followed(new EntryId(entries.termAt(at), at), previous));
            }
            log = List.copyOf(changed);
        }

        private void noteCommitted(long before) {
            for (var at = before + 1; at <= raft.commitIndex(); at++) {
                items.add(
                        new HistoryItem.Committed(
                                new EntryId(log.get((int) at - 1), at), raft.term()));
            }
        }

        private void send(Effect.Send send) {
            var self = before.started.self();
            var message = MessageNormalizer.of(send.message(), isLeader(), isLate());
            switch (message) {
                case Message.Heartbeat _
                        when !bounds.heartbeats() && !pendingConfirmation.wantsHeartbeats(log) -> {
                    return;
                }
                case Message.RequestVote request -> noteVote(request.term(), self);
                case Message.Vote(var term, var granted, _, _, _) when granted -> {
                    checkVoteIsOnDisk(send.to(), term);
                    noteVote(term, send.to());
                }
                case Message.Appended(_, var matched, _, _, _) -> checkLogIsOnDisk(matched);
                case Message.HeartbeatResponse(_, var matched, _, _, _, _) ->
                        checkLogIsOnDisk(matched);
                default -> {}
            }
            items.add(new SentMessage(self, send.to(), message));
        }

        /// Where disks are lost, votes of an unproven member do not count, and neither does what a
        /// member wrote for itself before it lost its disk.
        private void noteVote(long term, MemberId candidate) {
            var voter = before.started.self();
            if (bounds.requests() != Bounds.Requests.LOST_DISK
                    || !(disk.ballot().unproven() || candidate.equals(voter))) {
                items.add(new HistoryItem.Voted(voter, term, candidate));
            }
        }

        private void checkVoteIsOnDisk(MemberId candidate, long term) {
            var kept = disk.ballot();
            if (kept.term() < term || (kept.term() == term && !candidate.equals(kept.votedFor()))) {
                violation = "PromisesAreDurable";
            }
        }

        private void checkLogIsOnDisk(long matched) {
            if (matched > disk.terms().size()) {
                violation = "PromisesAreDurable";
            }
        }
    }
}
