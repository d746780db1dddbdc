package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;

/// Runs `scripts/nightly.sh` with other suites, in a repository of its own.
@EnabledOnOs(OS.LINUX)
class NightlyScriptIT {
    private static final Path SCRIPTS = Path.of("../../scripts");

    private static final String COMMIT =
            "git add . && git -c user.name=test -c user.email=test@example.com"
                    + " -c commit.gpgsign=false commit -q --no-verify --allow-empty -m test";

    @TempDir private Path tree;

    private record Result(int exitCode, String output) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    | false; FAILED
                    | echo Skipped the second half; SKIPPED
                    | echo Tests run: 2, Failures: 0, Errors: 0, Skipped: 1; SKIPPED
                    | maven() ( echo BUILD SUCCESS ) && tests module RenamedTest; FAILED
                    unobtainable | true; CANNOT-RUN
                    """)
    void failsUnlessTheSuiteIsExcluded(String needsAndCommand, String result) throws Exception {
        install("bad | " + needsAndCommand + "\ngood | | true");

        var all = run("scripts/nightly.sh");
        var others = run("scripts/nightly.sh --exclude bad");

        assertThat(all.exitCode()).isOne();
        assertThat(all.output())
                .containsPattern("\nbad +\\w+ +" + result)
                .containsPattern("\ngood +\\w+ +passed");
        assertThat(others.exitCode()).isZero();
        assertThat(others.output()).containsPattern("\nbad +- +excluded").contains("1 of 2 suites");
    }

    @Test
    void endsAllProcessesOfASuiteThatTimesOut() throws Exception {
        install("slow | | flock target/lock sleep 1000 & wait");
        run("sed -i 's/^timeout_seconds=.*/timeout_seconds=1/' scripts/nightly.sh");

        var result = run("scripts/nightly.sh");

        assertThat(result.exitCode()).isOne();
        assertThat(result.output()).containsPattern("\nslow +\\S+ +TIMEOUT");
        assertThat(run("flock --nonblock target/lock true").exitCode()).isZero();
    }

    @Test
    void resumesWithWhatHasNotPassedOnThisCommit() throws Exception {
        install("a | | printf a >>target/ran\nb | | printf b >>target/ran; false");

        assertThat(run("scripts/nightly.sh a").output()).containsPattern("\nb +- +not run");
        assertThat(resume("")).isEqualTo("b");
        assertThat(resume("--long")).isEqualTo("ab");
        assertThat(resume("")).isEqualTo("b");
        run(COMMIT);
        assertThat(resume("")).isEqualTo("ab");
        run("touch uncommitted");
        assertThat(resume("")).isEqualTo("ab");
        assertThat(resume("")).isEqualTo("ab");
    }

    @Test
    void passesTheSeedAndTheScaleToASuite() throws Exception {
        install("a | | [ $seed,$scale = 42,10 ]");

        assertThat(run("scripts/nightly.sh --seed 42 --long").output())
                .containsPattern("\na +\\w+ +passed +\\d+ s +--seed 42 --long");
    }

    @Test
    void runsASuiteForReleasesOnlyOnRequest() throws Exception {
        install("a | | printf a >>target/ran", "r | | printf r >>target/ran");
        run("mkdir target");

        assertThat(resume("")).isEqualTo("a");
        assertThat(resume("--release")).isEqualTo("r");
        assertThat(run("scripts/nightly.sh r").output()).containsPattern("\nr +\\w+ +passed");
    }

    /// Returns the suites that ran.
    private String resume(String options) throws Exception {
        run(": >target/ran; scripts/nightly.sh --resume " + options);
        return Files.readString(tree.resolve("target/ran"));
    }

    private void install(String suites) throws Exception {
        install(suites, "");
    }

    private void install(String suites, String forReleases) throws Exception {
        var scripts = Files.createDirectory(tree.resolve("scripts"));
        Files.copy(SCRIPTS.resolve("provide.sh"), scripts.resolve("provide.sh"));
        var table =
                Matcher.quoteReplacement(
                        "\nsuites='\n%s\n'\nrelease_suites='\n%s\n'\n"
                                .formatted(suites, forReleases));
        Files.writeString(
                scripts.resolve("nightly.sh"),
                Files.readString(SCRIPTS.resolve("nightly.sh"))
                        .replaceFirst("(?s)\nsuites='.*\nrelease_suites='[^']+'\n", table));
        Files.writeString(tree.resolve(".gitignore"), "target\n");
        var result = run("chmod +x scripts/nightly.sh && git init -q && " + COMMIT);
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    private Result run(String command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-c", command).directory(tree.toFile());
        // In a Git hook, these would select Balsa's repository.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        var process = builder.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }
}
