package io.balsa.raft.log.repair;

import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.log.repair.LogRemains.Piece;
import io.balsa.raft.log.repair.LogRemains.Span;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// How a damaged member restores its log from its own remains and those of others, while there is
/// no leader to do it (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage",
/// FAST '18). It ends where it did before, or with a later snapshot, so the member keeps its
/// promises.
///
/// A *source* is the caller's name for another member, such as its address.
///
/// @param loan the snapshot that it takes from another member; null for its own, or none
/// @param base the end of that snapshot
/// @param pieces the entries after that, in order. The file of a span is the source that has it, or
///   [#SELF]
public record LogPlan(@Nullable Loan loan, EntryId base, List<Piece> pieces)
        implements Remedy.Plan {
    static final String SELF = "";

    public record Loan(String source, Inventory.Snapshot snapshot) {}

    @Override
    public boolean borrowsSnapshot() {
        return loan != null;
    }

    /// Prefers the member's own data, and then the latest snapshot. Null if something is missing.
    ///
    /// @param others by source
    static @Nullable LogPlan of(EntryId last, Inventory own, Map<String, Inventory> others) {
        var offers = new ArrayList<>(spans(own, SELF));
        Loan latest = null;
        var latestBase = base(own);
        for (var other : others.entrySet()) {
            var inventory = other.getValue();
            offers.addAll(spans(inventory, other.getKey()));
            if (inventory.snapshot() != null && base(inventory).index() > latestBase.index()) {
                latest = new Loan(other.getKey(), inventory.snapshot());
                latestBase = base(inventory);
            }
        }
        var plan = backFrom(last, null, base(own), offers);
        return plan != null || latest == null ? plan : backFrom(last, latest, latestBase, offers);
    }

    /// The last entry that needs no log.
    private static EntryId base(Inventory inventory) {
        var snapshot = inventory.snapshot();
        return snapshot == null ? EntryId.NONE : snapshot.last();
    }

    private static List<Span> spans(Inventory inventory, String source) {
        return inventory.spans().stream()
                .map(span ->
                        new Span(
                                source,
                                span.term(),
                                span.first(),
                                span.last(),
                                span.previousTerm()))
                .toList();
    }

    private static @Nullable LogPlan backFrom(
            EntryId last, @Nullable Loan loan, EntryId base, List<Span> offers) {
        var pieces = LogRemains.trace(last, base.index(), offers, span -> false);
        var count =
                pieces.stream()
                        .mapToLong(piece -> piece.lastIndex() - piece.first().index() + 1)
                        .sum();
        var isComplete =
                count >= last.index() - base.index()
                        && pieces.stream().allMatch(piece -> piece.first().term() >= base.term());
        return isComplete ? new LogPlan(loan, base, pieces) : null;
    }
}
