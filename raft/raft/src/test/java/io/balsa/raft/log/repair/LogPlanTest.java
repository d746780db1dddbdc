package io.balsa.raft.log.repair;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.Inventory.Span;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Which entries belong to a damaged log.
class LogPlanTest {
    private static final String OTHER = "other";
    private static final EntryId LAST = new EntryId(2, 9);

    /// The frame that replaced entries 5 to 7 is damaged, so no index is missing.
    private static final Inventory OWN = log(span(1, 1, 7, 0), span(2, 8, 9, 0));

    private static Span span(long term, long first, long last, long previousTerm) {
        return new Span(term, first, last, previousTerm);
    }

    private static Inventory log(Span... spans) {
        return new Inventory(List.of(spans), null);
    }

    @Test
    void entriesBeforeAGapCountOnlyIfALogConnectsThem() {
        assertThat(LogPlan.of(LAST, OWN, Map.of())).isNull();
        assertThat(LogPlan.of(LAST, OWN, Map.of(OTHER, log(span(1, 1, 7, 0), span(2, 5, 7, 0)))))
                .isNull();

        var plan = LogPlan.of(LAST, OWN, Map.of(OTHER, log(span(2, 5, 7, 1))));

        assertThat(pieces(plan)).containsExactly("1/1-4", "2/5-7" + OTHER, "2/8-9");
    }

    @Test
    void anotherMembersSnapshotStandsInForEntriesThatItHasPurged() {
        var base = new EntryId(2, 7);
        var snapshot =
                LentSnapshots.describe(
                        new SnapshotId(base, 1, 0),
                        new SnapshotMetadata(base, MembershipEntry.NONE));

        var plan = LogPlan.of(LAST, OWN, Map.of(OTHER, new Inventory(List.of(), snapshot)));

        assertThat(pieces(plan)).containsExactly("2/8-9");
        assertThat(requireNonNull(plan).loan()).isEqualTo(new LogPlan.Loan(OTHER, snapshot));
    }

    private static Stream<String> pieces(@Nullable LogPlan plan) {
        return requireNonNull(plan).pieces().stream()
                .map(piece -> piece.first() + "-" + piece.lastIndex() + piece.span().file());
    }
}
