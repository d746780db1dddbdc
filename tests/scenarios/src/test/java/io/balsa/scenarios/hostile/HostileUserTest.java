package io.balsa.scenarios.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofSeconds;

import io.balsa.scenarios.hostile.Latencies.Operation;
import io.balsa.scenarios.hostile.Scenario.Schedule;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;

/// Runs alone: other tests would take the CPU time that the leases of four seconds need.
@Isolated
class HostileUserTest {
    private static final String ATTACKS = System.getProperty("hostile.attacks", "all");
    private static final double P99_RATIO_MAX = 5;

    @TempDir private Path directory;

    @Test
    void anHonestUserLosesNothingUnderAttack() throws Exception {
        var schedule = new Schedule(Duration.ZERO, ofSeconds(4), ofSeconds(12));

        // A low rate for members that are not warmed up, and no time for the optimizing compiler.
        var result = new Scenario(ATTACKS, schedule, 60, "-XX:TieredStopAtLevel=1").run(directory);

        assertThat(result.violations()).isEmpty();
    }

    /// Needs an idle machine, so only `scripts/hostile-user.sh` runs it.
    @Test
    @EnabledIfSystemProperty(named = "hostile.seconds", matches = "\\d+")
    void anHonestUserKeepsItsLatencyUnderAttack() throws Exception {
        var phase = ofSeconds(Long.parseLong(System.getProperty("hostile.seconds", "")));

        var result =
                new Scenario(ATTACKS, new Schedule(ofSeconds(45), phase, phase), 100, "")
                        .run(directory);

        var violations = new ArrayList<>(result.violations());
        for (var operation : Operation.values()) {
            var ratio = result.latencies().p99Ratio(operation);
            if (Double.isNaN(ratio) || ratio > P99_RATIO_MAX) {
                violations.add("%s: the p99 ratio is %.1f".formatted(operation.label(), ratio));
            }
        }
        violations.forEach(violation -> System.out.println("VIOLATION: " + violation));
        System.out.println(violations.isEmpty() ? "PASSED" : "FAILED");
        assertThat(violations.size()).as("violations").isZero();
    }
}
