package io.balsa.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine.ExitCode;

import java.io.PrintWriter;
import java.io.StringWriter;

class SimulateCommandTest {
    @Test
    void summarizesTheFaultsAndPropertiesOfItsSeeds() {
        var outcome = run("--seed", "1", "--seeds", "3");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .contains("FAULT", "WORKLOAD", "First seed: 1; seeds passed: 3;")
                .containsPattern("BudgetsReturnToZero +3\\R");
    }

    @Test
    void tellsTheSameStoryEveryTime() {
        var story = run("--seed", "2", "--story").out();

        assertThat(story).contains("member 1 starts", "the faults end", "All properties hold.");
        assertThat(run("--seed", "2", "--story").out()).isEqualTo(story);
    }

    @Test
    void rejectsMoreThreadsThanTheHeapCanHold() {
        var outcome = run("--threads=1000000");

        assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(outcome.err()).contains("needs a heap of 32000000 MiB: use at most ", "-Xmx");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seeds=0", "--threads=0", "--duration=0s", "--story"})
    void rejectsOptionsThatMakeNoSense(String option) {
        var outcome = run(option);

        assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(outcome.err()).startsWith(option.replaceFirst("=.*", ""));
    }

    private record Outcome(int exitCode, String out, String err) {}

    private static Outcome run(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var line =
                SimulateCommand.commandLine()
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err));
        return new Outcome(line.execute(arguments), out.toString(), err.toString());
    }
}
