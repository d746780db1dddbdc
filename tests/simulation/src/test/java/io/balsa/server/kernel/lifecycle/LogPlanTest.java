package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.EntryId;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.JoinResponse.Span;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/// Which entries belong to a damaged log.
class LogPlanTest {
    private static final String OTHER = "other:2380";
    private static final EntryId LAST = new EntryId(2, 9);

    /// The frame that replaced entries 5 to 7 is damaged, so no index is missing.
    private static final JoinResponse.Log OWN = log(span(1, 1, 7, 0), span(2, 8, 9, 0));

    private static Span span(long term, long first, long last, long previousTerm) {
        return Span.newBuilder()
                .setTerm(term)
                .setFirst(first)
                .setLast(last)
                .setPreviousTerm(previousTerm)
                .build();
    }

    private static JoinResponse.Log log(Span... spans) {
        return JoinResponse.Log.newBuilder()
                .setPeerAddress(OTHER)
                .addAllSpans(List.of(spans))
                .build();
    }

    @Test
    void entriesBeforeAGapCountOnlyIfALogConnectsThem() {
        assertThat(LogPlan.of(LAST, OWN, List.of())).isNull();
        assertThat(LogPlan.of(LAST, OWN, List.of(log(span(1, 1, 7, 0), span(2, 5, 7, 0)))))
                .isNull();

        var plan = LogPlan.of(LAST, OWN, List.of(log(span(2, 5, 7, 1))));

        assertThat(pieces(plan)).containsExactly("1/1-4", "2/5-7" + OTHER, "2/8-9");
    }

    @Test
    void anotherMembersSnapshotStandsInForEntriesThatItHasPurged() {
        var base = new EntryId(2, 7);
        var other = log().toBuilder();
        other.getSnapshotBuilder().setLast(Survey.entry(base));

        var plan = LogPlan.of(LAST, OWN, List.of(other.build()));

        assertThat(pieces(plan)).containsExactly("2/8-9");
        assertThat(requireNonNull(plan).lender()).isEqualTo(other.build());
    }

    private static Stream<String> pieces(@Nullable LogPlan plan) {
        return requireNonNull(plan).pieces().stream()
                .map(piece -> piece.first() + "-" + piece.lastIndex() + piece.span().file());
    }
}
