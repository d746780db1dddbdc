package io.balsa.scenarios.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofSeconds;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.hostile.Latencies.Operation;
import io.balsa.scenarios.hostile.Scenario.Schedule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.time.Duration;
import java.util.ArrayList;

/// `-Dhostile.attacks=all|none|NAME,NAME` selects the attacks.
///
/// Runs alone, because other tests would take the CPU time that the four-second leases need.
@Tag("nightly")
@Isolated
class HostileUserIT {
    private static final String ATTACKS = System.getProperty("hostile.attacks", "all");
    private static final double P99_RATIO_MAX = 5;

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void anHonestUserLosesNothingUnderAttack() throws Exception {
        var schedule = new Schedule(Duration.ZERO, ofSeconds(4), ofSeconds(12));

        // A low rate for members that are not warmed up, and no time for the optimizing compiler.
        var result = new Scenario(ATTACKS, schedule, 60, "-XX:TieredStopAtLevel=1").run(cluster);

        assertThat(result.violations()).isEmpty();
    }

    /// Needs an idle machine, so it runs only when `-Dhostile.seconds` sets the length of a phase.
    @Test
    @Timeout(15 * 60)
    @EnabledIfSystemProperty(
            named = "hostile.seconds",
            matches = "\\d+",
            disabledReason = "needs an idle machine: run it with -Dhostile.seconds=30")
    void anHonestUserKeepsItsLatencyUnderAttack() throws Exception {
        var phase = ofSeconds(Long.getLong("hostile.seconds", 0));
        // A p99 needs enough samples, and the run must finish before its first tokens expire.
        assertThat(phase).as("hostile.seconds").isBetween(ofSeconds(10), ofSeconds(60));

        var result =
                new Scenario(ATTACKS, new Schedule(ofSeconds(45), phase, phase), 100, "")
                        .run(cluster);

        var violations = new ArrayList<>(result.violations());
        for (var operation : Operation.values()) {
            var ratio = result.latencies().p99Ratio(operation);
            if (Double.isNaN(ratio) || ratio > P99_RATIO_MAX) {
                violations.add("%s: the p99 ratio is %.1f".formatted(operation.label(), ratio));
            }
        }
        assertThat(violations).isEmpty();
    }
}
