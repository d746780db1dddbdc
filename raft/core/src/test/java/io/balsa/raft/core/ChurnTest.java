package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.LongStream;

/// Checks that groups with random changes stay safe, and continue when the faults end. Runs only
/// the core, so that a build can try many. The simulator tries complete members.
class ChurnTest {
    @ParameterizedTest(name = "-Dsim.first={0}")
    @MethodSource("seeds")
    void staysSafeAndContinues(long seed) {
        var churn = new Churn(seed);

        churn.run(2_000);
        churn.heal();
    }

    /// Otherwise all changes could be rejected, and nothing would be tested.
    @Test
    void commitsSomeChanges() {
        var moves = 0;
        for (var seed = 1; seed <= 20; seed++) {
            var churn = new Churn(seed);
            churn.run(2_000);
            moves += churn.moves();
        }

        assertThat(moves).isGreaterThan(200);
    }

    static LongStream seeds() {
        var first = Long.getLong("sim.first", 1);
        return LongStream.range(first, first + Long.getLong("sim.seeds", 150));
    }
}
