package io.balsa.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulateCommandTest {
    @Test
    void summarizesTheFaultsAndPropertiesOfItsSeeds() {
        var outcome = CliRunner.run("simulate", "--seed", "1", "--seeds", "3");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .contains("FAULT", "WORKLOAD", "First seed: 1; seeds passed: 3;")
                .containsPattern("BudgetsReturnToZero +3\n");
    }

    @Test
    void tellsTheSameStoryEveryTime() {
        var story = CliRunner.run("simulate", "--seed", "2", "--story").out();

        assertThat(story).contains("member 1 starts", "the faults end", "All properties hold.");
        assertThat(CliRunner.run("simulate", "--seed", "2", "--story").out()).isEqualTo(story);
    }

    @Test
    void rejectsMoreThreadsThanTheHeapCanHold() {
        var outcome = CliRunner.run("simulate", "--threads=1000000");

        assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(outcome.err()).contains("needs a heap of 32000000 MiB: use at most ", "-Xmx");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seeds=0", "--threads=0", "--duration=0s", "--story"})
    void rejectsOptionsThatMakeNoSense(String option) {
        var outcome = CliRunner.run("simulate", option);

        assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(outcome.err()).contains(option.replaceFirst("=.*", ""));
    }
}
