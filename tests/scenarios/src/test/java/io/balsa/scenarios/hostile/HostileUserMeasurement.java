package io.balsa.scenarios.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofSeconds;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.hostile.Latencies.Operation;
import io.balsa.scenarios.hostile.Scenario.Schedule;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;

/// The body of `benchmarks/run hostile`, which sets the properties. It uses JUnit for the
/// [Cluster], but no build selects a class with this name.
class HostileUserMeasurement {
    private static final double P99_RATIO_MAX = 5;

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    @Timeout(15 * 60)
    void anHonestUserKeepsItsLatencyUnderAttack() throws Exception {
        var attacks = System.getProperty("hostile.attacks", "all");
        var warmUp = ofSeconds(Long.getLong("hostile.warmup", 45));
        var phase = ofSeconds(Long.getLong("hostile.seconds", 30));
        var schedule = new Schedule(warmUp, phase, phase);

        var result = new Scenario(attacks, schedule, 100, "").run(cluster);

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
