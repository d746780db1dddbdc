package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Runs the scripts in the folder of this module. Each shows that members survive one kind of
/// fault. They mostly wait, so several run at the same time.
@Execution(ExecutionMode.CONCURRENT)
class FaultScriptsTest {
    /// Longer timeouts, because the defaults of the scripts are for an idle machine.
    private static final Map<String, String> PATIENT =
            Map.of(
                    "MERGES", "no", // To catch one under way, the machine must not be busy.
                    "ELECTION_MILLIS", "2000",
                    "HANDOVER_SECONDS_MAX", "60",
                    "HONEST_SECONDS_MAX", "15");

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "careless-callers.sh",
                "hostile-clients.sh",
                "hostile-peers.sh",
                "ill-disks.sh",
                "malformed-requests.sh",
                "moving-members.sh",
                "shared-lock.sh"
            })
    void standsItsFaults(String name) throws Exception {
        try (var script = Script.start(name, folder, PATIENT, List.of())) {
            var result = script.awaitEnd();

            assertThat(result.failedChecks()).isEmpty();
            assertThat(result.end()).matches("(?s).*\nPASSED: [1-9]\\d* checks passed, 0 failed\n");
            assertThat(result.exitCode()).isZero();
        }
    }
}
