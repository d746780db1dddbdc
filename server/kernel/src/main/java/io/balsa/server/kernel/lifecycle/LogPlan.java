package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.log.repair.LogRemains.Piece;
import io.balsa.raft.log.repair.LogRemains.Span;
import io.balsa.raft.model.EntryId;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// How a damaged member restores its log from its own remains and those of others, while there is
/// no leader to do it (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage",
/// FAST '18). It ends where it did before, or with a later snapshot, so the member keeps its
/// promises.
///
/// @param lender the member whose snapshot it takes; null for its own, or none
/// @param base the end of that snapshot
/// @param pieces the entries after that, in order. The file of a span is the address of the member
///   that has it; empty for this one
record LogPlan(JoinResponse.@Nullable Log lender, EntryId base, List<Piece> pieces) {
    /// Prefers the member's own data, and then the latest snapshot. Null if something is missing.
    static @Nullable LogPlan of(EntryId last, JoinResponse.Log own, List<JoinResponse.Log> others) {
        var offers = new ArrayList<>(spans(own, ""));
        others.forEach(other -> offers.addAll(spans(other, other.getPeerAddress())));
        var plan = backFrom(last, null, baseOf(own), offers);
        var lender = others.stream().max(Comparator.comparing(LogPlan::baseOf)).orElse(own);
        return plan != null || baseOf(lender).index() <= baseOf(own).index()
                ? plan
                : backFrom(last, lender, baseOf(lender), offers);
    }

    private static EntryId baseOf(JoinResponse.Log log) {
        return Survey.id(log.getSnapshot().getLast());
    }

    private static List<Span> spans(JoinResponse.Log log, String source) {
        return log.getSpansList().stream()
                .map(span ->
                        new Span(
                                source,
                                span.getTerm(),
                                span.getFirst(),
                                span.getLast(),
                                span.getPreviousTerm()))
                .toList();
    }

    private static @Nullable LogPlan backFrom(
            EntryId last, JoinResponse.@Nullable Log lender, EntryId base, List<Span> offers) {
        var pieces = LogRemains.trace(last, base.index(), offers, _ -> false);
        var count =
                pieces.stream()
                        .mapToLong(piece -> piece.lastIndex() - piece.first().index() + 1)
                        .sum();
        var isComplete =
                count >= last.index() - base.index()
                        && pieces.stream().allMatch(piece -> piece.first().term() >= base.term());
        return isComplete ? new LogPlan(lender, base, pieces) : null;
    }
}
