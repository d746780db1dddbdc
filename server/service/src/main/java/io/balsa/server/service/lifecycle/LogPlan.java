package io.balsa.server.service.lifecycle;

import io.balsa.raft.core.EntryId;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.JoinResponse.Span;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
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
/// @param pieces the entries after that, in order
record LogPlan(JoinResponse.@Nullable Log lender, EntryId base, List<Piece> pieces) {
    /// Entries of one term.
    ///
    /// @param source null for the member itself
    record Piece(@Nullable Address source, EntryId first, long lastIndex) {}

    private record Offer(@Nullable Address source, Span span) {
        boolean has(long term, long index) {
            return span.getTerm() == term && span.getFirst() <= index && index <= span.getLast();
        }
    }

    /// Prefers the member's own data, and then the latest snapshot. Null if something is missing.
    static @Nullable LogPlan of(EntryId last, JoinResponse.Log own, List<JoinResponse.Log> others) {
        var offers = new ArrayList<Offer>();
        own.getSpansList().forEach(span -> offers.add(new Offer(null, span)));
        for (var other : others) {
            var source = Address.parse(other.getPeerAddress());
            other.getSpansList().forEach(span -> offers.add(new Offer(source, span)));
        }
        var plan = backFrom(last, null, baseOf(own), offers);
        var lender = others.stream().max(Comparator.comparing(LogPlan::baseOf)).orElse(own);
        return plan != null || baseOf(lender).index() <= baseOf(own).index()
                ? plan
                : backFrom(last, lender, baseOf(lender), offers);
    }

    private static EntryId baseOf(JoinResponse.Log log) {
        return Survey.id(log.getSnapshot().getLast());
    }

    /// All entries of a term come from one leader. Only the step to an earlier term needs a log in
    /// which both are adjacent.
    private static @Nullable LogPlan backFrom(
            EntryId last, JoinResponse.@Nullable Log lender, EntryId base, List<Offer> offers) {
        var pieces = new ArrayDeque<Piece>();
        for (var at = last; at.index() > base.index(); ) {
            var end = at;
            var offer =
                    offers.stream()
                            .filter(each -> each.has(end.term(), end.index()))
                            .findFirst()
                            .orElse(null);
            if (offer == null || at.term() < base.term()) {
                return null;
            }
            var first = new EntryId(at.term(), Math.max(offer.span.getFirst(), base.index() + 1));
            pieces.addFirst(new Piece(offer.source, first, at.index()));
            at = new EntryId(termBefore(first, offers), first.index() - 1);
        }
        return new LogPlan(lender, base, List.copyOf(pieces));
    }

    /// The same term, unless a log shows otherwise. If that is wrong, no log has such an entry.
    private static long termBefore(EntryId entry, List<Offer> offers) {
        return offers.stream()
                .map(Offer::span)
                .filter(span -> span.getTerm() == entry.term() && span.getFirst() == entry.index())
                .mapToLong(Span::getPreviousTerm)
                .filter(term -> term > 0 && term < entry.term())
                .findFirst()
                .orElse(entry.term());
    }
}
