package io.balsa.verification.exhaustive;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.verification.exhaustive.ExploredMemberState.Outcome;
import io.balsa.verification.exhaustive.ExploredMemberState.Started;
import io.balsa.verification.exhaustive.VisitedStates.Used;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Visits every state of a group within its bounds, depth first.
final class Exploration {
    private final Bounds bounds;
    private final Interner interner;
    private final Stepper stepper;
    private final VisitedStates visited;
    private final List<Step> leaderRequests;
    private final ArrayDeque<Frame> path = new ArrayDeque<>();

    // The current state of the search.
    private final ExploredMemberState[] members;
    private final PathHistory past;
    private Used used = Used.NOTHING;

    private final Set<String> stages = new TreeSet<>();
    private long transitions;
    private int depth;
    private @Nullable String violation;

    /// A state on the current path, the step that led to it, and the steps that are still to be
    /// tried from it.
    private static final class Frame {
        private final @Nullable Move entered;
        private final Before before;
        private final List<Move> moves;
        private int next;

        Frame(@Nullable Move entered, Before before, List<Move> moves) {
            this.entered = entered;
            this.before = before;
            this.moves = moves;
        }
    }

    /// What is needed to go back: the state of the member that moved, the length of the history,
    /// and the used part of the bounds.
    private record Before(ExploredMemberState member, int size, Used used) {}

    /// A possible outcome of a step of the member at a position.
    private record Move(int member, Step step, Outcome outcome) {}

    private Exploration(Bounds bounds) {
        this.bounds = bounds;
        interner = new Interner(bounds.members(), bounds.voters());
        stepper = new Stepper(bounds, interner);
        visited = new VisitedStates(interner);
        leaderRequests = RequestSteps.ofLeaders(bounds);
        members = new ExploredMemberState[bounds.members()];
        past = new PathHistory(interner);
    }

    static ExplorationReport of(Bounds bounds) {
        return new Exploration(bounds).run();
    }

    private ExplorationReport run() {
        var begun = System.nanoTime();
        begin();
        while (!path.isEmpty() && violation == null) {
            var frame = path.getLast();
            if (frame.next == frame.moves.size()) {
                leave(path.removeLast());
            } else {
                attempt(frame.moves.get(frame.next++));
            }
        }
        return new ExplorationReport(
                bounds,
                visited.size(),
                transitions,
                depth,
                interner.memberStates(),
                stepper.coreSteps(),
                interner.items(),
                seen(),
                Duration.ofNanos(System.nanoTime() - begun),
                violation,
                describePath());
    }

    private SortedSet<String> seen() {
        var seen = interner.kinds();
        seen.addAll(stages);
        return seen;
    }

    private void begin() {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= bounds.voters(); id++) {
            addresses.put(MemberId.of(id), "");
        }
        var membership = new MembershipEntry(new EntryId(1, 1), Membership.ofVoters(addresses));
        var begun = new DiskImage(new Ballot(1, null), List.of(1L), List.of(membership));
        for (var at = 0; at < members.length; at++) {
            var disk = at < bounds.voters() ? begun : DiskImage.EMPTY;
            members[at] = stepper.start(new Started(MemberId.of(at + 1), disk));
        }
        isNew();
        path.add(new Frame(null, new Before(members[0], 0, used), moves()));
    }

    private boolean isNew() {
        return visited.add(members, past, used);
    }

    private List<Move> moves() {
        var moves = new ArrayList<Move>();
        for (var at = 0; at < members.length; at++) {
            addDeliveries(at, moves);
        }
        for (var at = 0; at < members.length; at++) {
            for (var step : ownSteps(members[at])) {
                addAll(at, step, outcomes(members[at], step), moves);
            }
        }
        return moves;
    }

    private void addDeliveries(int at, List<Move> moves) {
        var member = members[at];
        if (isBusy(member)) {
            return;
        }
        for (var position = 0; position < past.size(); position++) {
            if (past.item(position) instanceof SentMessage sentMessage
                    && isFor(sentMessage, member)) {
                var step = new Step.Receives(sentMessage);
                addAll(at, step, outcomes(member, past.number(position), sentMessage), moves);
            }
        }
    }

    private static boolean isFor(SentMessage sentMessage, ExploredMemberState member) {
        return sentMessage.to().equals(member.started.self())
                && !sentMessage.isDead(member.outside.disk().ballot().term());
    }

    private boolean isBusy(ExploredMemberState member) {
        return bounds.writesInProgressMax() > 0
                && member.outside.inProgress().size() >= bounds.writesInProgressMax();
    }

    private void addAll(int at, Step step, List<Outcome> outcomes, List<Move> moves) {
        for (var outcome : outcomes) {
            var isCut = outcome.next() != null && outcome.next().term > bounds.termMax();
            if (!isCut && (!outcome.isCrash() || used.crashes() < bounds.crashesMax())) {
                transitions++;
                if (outcome.next() != members[at]
                        || outcome.violation() != null
                        || past.lacksSomeOf(outcome.items())) {
                    moves.add(new Move(at, step, outcome));
                }
            }
        }
    }

    private List<Step> ownSteps(ExploredMemberState member) {
        var steps = new ArrayList<Step>();
        var inProgress = member.outside.inProgress();
        if (!inProgress.isEmpty()) {
            steps.add(new Step.FinishesAWrite());
        }
        if (!isBusy(member)) {
            if (member.isLeader && bounds.heartbeats()) {
                steps.add(new Step.SendsHeartbeats());
            }
            if (member.isLeader && used.requests() < bounds.requestsMax()) {
                steps.addAll(leaderRequests);
            }
            if (!used.isReadRequested()
                    && RequestSteps.isWorthReading(member, bounds, members, past)) {
                steps.add(RequestSteps.READ_REQUEST);
            }
            if (!member.isLeader && member.term < bounds.termMax()) {
                steps.add(new Step.Campaigns());
            }
            if (member.isLeader) {
                steps.add(new Step.LosesItsQuorum());
            }
        }
        if (used.crashes() < bounds.crashesMax()) {
            var images = bounds.afterCrash(member.outside.disk(), inProgress).size();
            for (var found = 0; found < images; found++) {
                steps.add(new Step.Crashes(found));
            }
        }
        return steps;
    }

    private void attempt(Move move) {
        var member = members[move.member];
        var outcome = move.outcome;
        var next = outcome.next();
        var before = new Before(member, past.size(), used);
        var frame = new Frame(move, before, List.of());
        if (outcome.violation() != null || next == null) {
            violation = outcome.violation();
            path.add(frame);
            return;
        }
        members[move.member] = next;
        used = used.and(move.step, outcome.isCrash());
        if (move.step.equals(RequestSteps.READ_REQUEST)) {
            var requested = new HistoryItem.ReadRequested(past.committed());
            violation = past.add(new int[] {interner.intern(requested)});
        }
        var broken = past.add(outcome.items());
        violation = violation == null ? broken : violation;
        deliverStatelessMessages(before.size, next);
        if (violation == null && !isNew()) {
            leave(frame);
            return;
        }
        if (violation == null) {
            violation = past.lostOf(members);
        }
        noteStage(member, next);
        path.add(new Frame(move, before, violation == null ? moves() : List.of()));
        depth = Math.max(depth, path.size() - 1);
    }

    private void noteStage(ExploredMemberState before, ExploredMemberState after) {
        if (after.joint != ExploredMemberState.Joint.NOT_AT_ALL) {
            var isElection = after.isLeader && !before.isLeader;
            stages.add("joint " + after.joint + (isElection ? " at an election" : ""));
        }
    }

    /// If a message only makes its receiver respond, it can be delivered immediately: whatever
    /// could happen without the response can also happen with it. This tries only new messages and
    /// those to the member that moved, because the others still ignore what they ignored before.
    private void deliverStatelessMessages(int fresh, ExploredMemberState moved) {
        for (var position = 0; position < past.size() && violation == null; position++) {
            if (past.item(position) instanceof SentMessage sentMessage) {
                var member = members[(int) sentMessage.to().value() - 1];
                var isAsBefore = position < fresh && member != moved;
                if (!isAsBefore && isFor(sentMessage, member) && !isBusy(member)) {
                    var outcome = outcomes(member, past.number(position), sentMessage).getFirst();
                    if (outcome.next() == member && outcome.violation() == null) {
                        violation = past.add(outcome.items());
                    }
                }
            }
        }
    }

    private List<Outcome> outcomes(ExploredMemberState member, Step step) {
        return member.local.computeIfAbsent(step, _ -> stepper.take(member, step));
    }

    private List<Outcome> outcomes(
            ExploredMemberState member, int number, SentMessage sentMessage) {
        var known = member.known(number);
        if (known == null) {
            known = stepper.take(member, new Step.Receives(sentMessage));
            member.learn(number, known);
        }
        return known;
    }

    private void leave(Frame frame) {
        var move = frame.entered;
        if (move == null) {
            return;
        }
        members[move.member] = frame.before.member;
        used = frame.before.used;
        past.shrink(frame.before.size);
    }

    private String describePath() {
        var text = new StringBuilder();
        for (var frame : path) {
            if (frame.entered != null) {
                var self = members[frame.entered.member].started.self();
                text.append("%s %s%n".formatted(self, frame.entered.step));
            }
        }
        return text.toString();
    }
}
