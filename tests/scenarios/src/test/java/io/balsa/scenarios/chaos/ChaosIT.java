package io.balsa.scenarios.chaos;

import static java.util.concurrent.TimeUnit.HOURS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;

/// A [ChaosRun] with all faults.
///
/// Properties: `chaos.seconds`, `chaos.members`, `chaos.launcher` for the `bin/balsa` of an
/// installation in place of this build's classes, and `chaos.storage=mixed` for RocksDB on some
/// members. In the last third of a long run no process ends, so that a leak shows. That part goes
/// on until there are enough samples: each step takes one, and a busy machine has fewer steps.
@Tag("nightly")
class ChaosIT {
    private static final int MEMBERS = Integer.getInteger("chaos.members", 3);
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("chaos.seconds", 30));
    private static final Duration LONG = Duration.ofMinutes(30);
    private static final Duration EXTENSION = Duration.ofMinutes(1);
    private static final String LAUNCHER = System.getProperty("chaos.launcher", "");

    @RegisterExtension private final Cluster processes = new Cluster();

    @Test
    @Timeout(value = 24, unit = HOURS) // The length is a parameter, and every wait has a timeout.
    void staysLinearizableAndLosesNoWrite() throws Exception {
        var balsa = LAUNCHER.isEmpty() ? MemberCommand.words() : List.of(LAUNCHER);

        new ChaosRun(processes, MEMBERS, balsa)
                .check((_, nemesis) -> {
                    var calm = LENGTH.compareTo(LONG) < 0 ? Duration.ZERO : LENGTH.dividedBy(3);
                    nemesis.injectFor(LENGTH.minus(calm), _ -> true);
                    while (calm.isPositive()) {
                        nemesis.injectFor(calm, fault -> !(fault instanceof Fault.Fatal));
                        calm = nemesis.resources().isConclusive() ? Duration.ZERO : EXTENSION;
                    }
                    nemesis.fillDisksWithHistory();
                });
    }
}
