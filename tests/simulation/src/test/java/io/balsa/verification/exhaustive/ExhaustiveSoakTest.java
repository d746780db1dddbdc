package io.balsa.verification.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Explores groups that are too large for a build: `mvn -Psoak -pl tests/simulation -am verify
/// -Dtest=ExhaustiveSoakTest`. `-Dcheck.bounds=3,3,1,1,0,false,false,PROPOSALS_ONLY` tries other
/// bounds, in the order of the components of [Bounds].
@Tag("soak")
class ExhaustiveSoakTest {
    static Stream<Bounds> bounds() {
        var chosen = System.getProperty("check.bounds");
        return chosen == null ? Stream.of(BoundedChecks.LARGE) : Stream.of(Bounds.parse(chosen));
    }

    @ParameterizedTest
    @MethodSource("bounds")
    void findsNothingInAnyState(Bounds bounds) {
        var report = Exploration.of(bounds);

        System.out.println(report);
        assertThat(report.violation()).as(report.path()).isNull();
        assertThat(report.uncovered())
                .as("situations that the exploration did not cover")
                .isEmpty();
    }
}
