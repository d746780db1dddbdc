package io.balsa.scenarios.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofSeconds;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.hostile.Scenario.Schedule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.time.Duration;

/// `-Dhostile.attacks=all|none|NAME,NAME` selects the attacks.
///
/// Runs alone, because other tests would take the CPU time that the four-second leases need.
@Tag("nightly")
@Isolated
class HostileUserIT {
    private static final String ATTACKS = System.getProperty("hostile.attacks", "all");

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void anHonestUserLosesNothingUnderAttack() throws Exception {
        var schedule = new Schedule(Duration.ZERO, ofSeconds(4), ofSeconds(12));

        // A low rate for members that are not warmed up, and no time for the optimizing compiler.
        var result = new Scenario(ATTACKS, schedule, 60, "-XX:TieredStopAtLevel=1").run(cluster);

        assertThat(result.violations()).isEmpty();
    }
}
