package io.balsa.verification.exhaustive;

import io.balsa.verification.exhaustive.HistoryItem.Committed;
import io.balsa.verification.exhaustive.HistoryItem.Created;
import io.balsa.verification.exhaustive.HistoryItem.Elected;
import io.balsa.verification.exhaustive.HistoryItem.Fact;
import io.balsa.verification.exhaustive.HistoryItem.Followed;
import io.balsa.verification.exhaustive.HistoryItem.Led;
import io.balsa.verification.exhaustive.HistoryItem.ReadRequested;
import io.balsa.verification.exhaustive.HistoryItem.ReadServed;
import io.balsa.verification.exhaustive.HistoryItem.Voted;

import org.jspecify.annotations.Nullable;

/// Facts that cannot both be true: the rules of Figure 3 in the Raft paper. They have the same
/// names in the simulator (`io.balsa.raft.testkit.property`), which checks them for one run at a
/// time.
final class SafetyRules {
    private SafetyRules() {}

    /// The rule that `one` and `other` break together, null when there is none.
    static @Nullable String broken(Fact one, Fact other) {
        var rule = brokenInOrder(one, other);
        return rule == null ? brokenInOrder(other, one) : rule;
    }

    private static @Nullable String brokenInOrder(Fact one, Fact other) {
        return switch (one) {
            case Led(var leader, var term)
                    when other instanceof Led(var second, var same)
                            && term == same
                            && !leader.equals(second) ->
                    "ElectionSafety";
            case Voted(var voter, var term, var candidate)
                    when other instanceof Voted(var same, var again, var second)
                            && voter.equals(same)
                            && term == again
                            && !candidate.equals(second) ->
                    "OneVotePerTerm";
            case Followed(var entry, var previous)
                    when other instanceof Followed(var same, var second)
                            && entry.equals(same)
                            && previous != second ->
                    "LogMatching";
            case Committed(var entry, _)
                    when other instanceof Committed(var second, _)
                            && entry.index() == second.index()
                            && entry.term() != second.term() ->
                    "StateMachineSafety";
            case Committed(var entry, var inTerm)
                    when other instanceof Elected(_, var term, var log)
                            && inTerm < term
                            && !(entry.index() <= log.size()
                                    && log.get((int) entry.index() - 1) == entry.term()) ->
                    "LeaderCompleteness";
            case ReadRequested requested -> missed(requested, other);
            case Led _, Voted _, Followed _, Committed _, Elected _, Created _, ReadServed _ ->
                    null;
        };
    }

    private static @Nullable String missed(ReadRequested requested, Fact other) {
        return other instanceof ReadServed(var index) && index < requested.committed()
                ? "ReadsSeeWhatWasCommitted"
                : null;
    }
}
