package io.balsa.cli.simulate;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.cli.terminal.Terminal;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.SeedRunner;
import io.balsa.simulator.Plan;
import io.balsa.simulator.SeedReport;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.Shrinker;
import io.balsa.simulator.Story;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;

/// `balsa simulate`.
@Command(
        name = "simulate",
        description = {
            "Tests Balsa in a deterministic simulation, with random faults.",
            "It runs whole clusters with their clients in virtual time, and"
                    + " checks the server's guarantees. It opens no port and writes no file.",
            "One seed determines a run completely. A failing seed is shrunk and told as a story."
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);
    private static final long RANDOM_SEED_MAX = 1_000_000_000_000L;

    /// The heap to reserve for each seed in progress. A typical one retains about 10 MiB.
    private static final long SEED_MIB = 32;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The first seed; the only one, unless --seeds or --duration is given."
                            + " Default: random.")
    private @Nullable Long seed;

    @Option(names = "--seeds", paramLabel = "COUNT", description = "Stop after this many seeds.")
    private @Nullable Long seeds;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Stop after this much real time, such as 10m. Default: 30s,"
                            + " unless --seed or --seeds is given.")
    private @Nullable Duration duration;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            description = "Seeds to run at once. Default: one per CPU, as far as the heap allows.")
    private int threads =
            (int) Math.min(Runtime.getRuntime().availableProcessors(), threadsThatFit());

    @Option(names = "--story", description = "Print every event of --seed, without shrinking it.")
    private boolean tellsStory;

    @Option(
            names = "--autopilot",
            description = "Run clusters whose members have only names and join addresses.")
    private boolean isOfAutopilot;

    @Option(
            names = "--backup",
            description = "Run clusters with a continuous backup to an unreliable object store.")
    private boolean isOfBackup;

    @Option(
            names = "--recovery",
            description = "Run clusters whose members are all damaged at once.")
    private boolean isOfRecovery;

    @Mixin private OutputOption output = new OutputOption();

    private final long startNanos = System.nanoTime();

    private Plan plan(long number) {
        if (isOfBackup) {
            return Plan.ofBackup(number);
        } else if (isOfRecovery) {
            return Plan.ofRecovery(number);
        }
        return isOfAutopilot ? Plan.ofAutopilot(number) : Plan.of(number);
    }

    @Override
    public Integer call() throws CommandLineFailure, InterruptedException {
        validate();
        Logging.silence();
        var first = seed != null ? seed : ThreadLocalRandom.current().nextLong(RANDOM_SEED_MAX);
        if (tellsStory) {
            var report = ServerSimulation.narrate(plan(first));
            var story = new Story(report).whole();
            output.print(json(report).put("story", story), story);
            return report.violation() == null ? ExitCode.OK : ExitCode.FAILED;
        }
        var runner = new SeedRunner(number -> ServerSimulation.run(plan(number)).summary(), first);
        showProgress(runner, runner.start(threads, mayContinue()));
        var summary = new Summary(first, runner.passed(), runner.coverage(), elapsed());
        output.printText(summary.text());
        var json = summary.json();
        var failed = runner.failure();
        var failure = failed == null ? null : ServerSimulation.run(plan(failed.seed()));
        if (failure == null) {
            output.print(json, "");
        } else {
            var explanation = explain(failure);
            output.print(json.set("failure", json(failure).put("story", explanation)), explanation);
        }
        return failure == null ? ExitCode.OK : ExitCode.FAILED;
    }

    private void validate() throws CommandLineFailure {
        if ((isOfAutopilot && isOfBackup) || (isOfRecovery && (isOfAutopilot || isOfBackup))) {
            throw CommandLineFailure.usage("use either --autopilot, --backup or --recovery");
        }
        Arguments.atLeastOne("--threads", threads);
        if (threads > threadsThatFit()) {
            throw CommandLineFailure.usage(
                    ("--threads %d needs a heap of %d MiB: use at most %d,"
                                    + " or raise -Xmx in BALSA_JAVA_OPTS")
                            .formatted(threads, threads * SEED_MIB, threadsThatFit()));
        }
        Arguments.atLeastOne("--seeds", seeds);
        if (duration != null && !duration.isPositive()) {
            throw CommandLineFailure.usage("--duration must be longer than 0");
        }
        if (tellsStory && (seed == null || seeds != null || duration != null)) {
            throw CommandLineFailure.usage(
                    "--story tells one seed: give --seed, and neither --seeds nor --duration");
        }
    }

    private static long threadsThatFit() {
        return Math.max(1, (Runtime.getRuntime().maxMemory() >> 20) / SEED_MIB);
    }

    private LongPredicate mayContinue() {
        var isOneSeed = seed != null && duration == null;
        long seedsMax = requireNonNullElse(seeds, isOneSeed ? 1 : Long.MAX_VALUE);
        var limit = duration == null && seed == null && seeds == null ? DEFAULT_DURATION : duration;
        return started -> started < seedsMax && (limit == null || elapsed().compareTo(limit) < 0);
    }

    private static ObjectNode json(SeedReport report) {
        var violation = report.violation();
        return OutputJson.object()
                .put("seed", report.plan().seed())
                .put("violates", violation == null ? null : violation.property());
    }

    private String explain(SeedReport failure) {
        var failed = failure.plan().seed();
        var violation = requireNonNull(failure.violation());
        output.printText(
                "%nSeed %d violates %s. Shrinking it…%n%n".formatted(failed, violation.property()));
        var shrunk = Shrinker.shrink(failure);
        var text = new StringWriter();
        var out = new PrintWriter(text);
        out.print(new Story(shrunk).brief());
        var cause = requireNonNull(shrunk.violation()).getCause();
        if (cause != null) {
            cause.printStackTrace(out);
        }
        out.printf(
                "%nTo reproduce it: balsa simulate %s--seed %d; add --story for the whole run.%n",
                (isOfAutopilot ? "--autopilot " : "")
                        + (isOfBackup ? "--backup " : "")
                        + (isOfRecovery ? "--recovery " : ""),
                failed);
        return text.toString();
    }

    /// Shows how many seeds have passed.
    private void showProgress(SeedRunner runner, CompletableFuture<?> end)
            throws InterruptedException {
        var bar = output.progress();
        var ended = new CountDownLatch(1);
        var _ = end.whenComplete((_, _) -> ended.countDown());
        while (!ended.await(Terminal.isErrorInteractive() ? 500 : 10_000, MILLISECONDS)) {
            bar.show(Summary.progress(runner.passed(), runner.coverage(), elapsed()));
        }
        bar.clear();
        var _ = end.join();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /// What the seeds have injected and checked.
    record Summary(long firstSeed, long passed, Coverage coverage, Duration elapsed) {
        private static final String FAULT = "fault ";

        /// One line for seeds that may still be running.
        static String progress(long passed, Coverage coverage, Duration elapsed) {
            var faults =
                    section(coverage, FAULT).values().stream().mapToLong(Long::longValue).sum();
            return String.format(
                    Locale.ROOT,
                    "seeds passed: %,d; faults: %,d; calls: %,d; %,d s of virtual time in %,d s",
                    passed,
                    faults,
                    coverage.of("calls"),
                    MILLISECONDS.toSeconds(coverage.of("simulated milliseconds")),
                    elapsed.toSeconds());
        }

        String text() {
            return String.join(
                    "\n",
                    table("fault", "injected", FAULT),
                    table("workload", "seeds", "workload "),
                    table("property", "seeds checked", "property "),
                    "First seed: %d; %s.\n"
                            .formatted(firstSeed, progress(passed, coverage, elapsed)));
        }

        ObjectNode json() {
            var json = OutputJson.object().put("first_seed", firstSeed).put("passed", passed);
            json.put("elapsed_ms", elapsed.toMillis());
            section(coverage, FAULT).forEach(json.putObject("faults")::put);
            section(coverage, "workload ").forEach(json.putObject("workloads")::put);
            section(coverage, "property ").forEach(json.putObject("properties")::put);
            return json;
        }

        private String table(String name, String unit, String prefix) {
            var table = new Table(name, unit);
            section(coverage, prefix)
                    .forEach((what, count) ->
                            table.row(what, String.format(Locale.ROOT, "%,d", count)));
            return table.text();
        }

        private static SortedMap<String, Long> section(Coverage coverage, String prefix) {
            var section = new TreeMap<String, Long>();
            coverage.counts()
                    .forEach((what, count) -> {
                        if (what.startsWith(prefix)) {
                            section.put(what.substring(prefix.length()), count);
                        }
                    });
            return section;
        }
    }
}
