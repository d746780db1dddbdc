package io.balsa.verification.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Explores every state of groups that are small enough for a build. Prints what it explored: see
/// it with `-Dmaven.test.redirectTestOutputToFile=false`.
class ExhaustiveTest {
    static Stream<Bounds> bounds() {
        return Stream.of(BoundedChecks.SMALL);
    }

    @ParameterizedTest
    @MethodSource("bounds")
    @Tag("extended")
    void findsNothingInAnyState(Bounds bounds) {
        var report = Exploration.of(bounds);

        System.out.println(report);
        assertThat(report.violation()).as(report.path()).isNull();
        assertThat(report.uncovered())
                .as("situations that the exploration did not cover")
                .isEmpty();
    }

    @Test
    void namesNothingThatTheCoreDoesNotHave() {
        assertThat(CanonicalState.unknownNames()).isEmpty();
    }
}
