package io.balsa.verification.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.simulation.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Explores groups that are too large for a build: `mvn -Psoak -pl tests/simulation -am verify
/// -Dtest=ExhaustiveSoakTest`. `-Dcheck.bounds=3,3,1,1,0,false,false,PROPOSALS_ONLY` tries other
/// bounds, in the order of the components of [Bounds]. `-Dsim.first` and `-Dsim.seeds` select some.
@Tag("soak")
class ExhaustiveSoakTest {
    static Stream<Bounds> bounds() {
        var chosen = System.getProperty("check.bounds");
        if (chosen != null) {
            return Stream.of(Bounds.parse(chosen));
        }
        var all = BoundedChecks.LARGE;
        return LongStream.range(0, Long.getLong("sim.seeds", all.length))
                .mapToObj(next -> all[Math.floorMod(Seeds.first() + next, all.length)]);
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
