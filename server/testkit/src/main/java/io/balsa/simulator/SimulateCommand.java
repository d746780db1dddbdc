package io.balsa.simulator;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;

import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.SeedRunner;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;

/// `./balsa simulate`, which exists only in the source tree.
@Command(
        name = "./balsa simulate",
        mixinStandardHelpOptions = true,
        description = {
            "Tests Balsa in a deterministic simulation, with random faults.",
            "It runs whole clusters with their clients in virtual time, and"
                    + " checks the server's guarantees. It opens no port and writes no file.",
            "One seed determines a run completely. A failing seed is shrunk and told as a story."
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);
    private static final long RANDOM_SEED_MAX = 1_000_000_000_000L;
    private static final long PROGRESS_SECONDS = 10;
    private static final String FAULT = "fault ";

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

    @Spec private CommandSpec spec = CommandSpec.create();

    private final long startNanos = System.nanoTime();

    public static void main(String[] arguments) {
        var logging = (LoggerContext) LoggerFactory.getILoggerFactory();
        logging.reset();
        logging.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        System.exit(commandLine().execute(arguments));
    }

    /// The command, ready to execute.
    public static CommandLine commandLine() {
        return new CommandLine(new SimulateCommand())
                .registerConverter(Duration.class, text -> Duration.parse("PT" + text));
    }

    private Plan plan(long number) {
        if (isOfBackup) {
            return Plan.ofBackup(number);
        } else if (isOfRecovery) {
            return Plan.ofRecovery(number);
        }
        return isOfAutopilot ? Plan.ofAutopilot(number) : Plan.of(number);
    }

    @Override
    public Integer call() throws InterruptedException {
        validate();
        var out = spec.commandLine().getOut();
        var first = seed != null ? seed : ThreadLocalRandom.current().nextLong(RANDOM_SEED_MAX);
        if (tellsStory) {
            var report = ServerSimulation.narrate(plan(first));
            out.printf("%s", new Story(report).whole());
            return report.violation() == null ? ExitCode.OK : ExitCode.SOFTWARE;
        }
        var runner = new SeedRunner(number -> ServerSimulation.run(plan(number)).summary(), first);
        run(runner);
        print(out, "FAULT", "INJECTED", section(runner.coverage(), FAULT));
        print(out, "WORKLOAD", "SEEDS", section(runner.coverage(), "workload "));
        print(out, "PROPERTY", "SEEDS CHECKED", section(runner.coverage(), "property "));
        out.printf("First seed: %d; %s.%n", first, progress(runner));
        var failed = runner.failure();
        if (failed != null) {
            explain(out, ServerSimulation.run(plan(failed.seed())));
        }
        return failed == null ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private void validate() {
        require(
                !(isOfAutopilot && isOfBackup) && !(isOfRecovery && (isOfAutopilot || isOfBackup)),
                "use either --autopilot, --backup or --recovery");
        require(threads > 0, "--threads must be at least 1");
        require(
                threads <= threadsThatFit(),
                ("--threads %d needs a heap of %d MiB: use at most %d,"
                                + " or raise -Xmx in BALSA_JAVA_OPTS")
                        .formatted(threads, threads * SEED_MIB, threadsThatFit()));
        require(seeds == null || seeds > 0, "--seeds must be at least 1");
        require(duration == null || duration.isPositive(), "--duration must be longer than 0");
        require(
                !tellsStory || (seed != null && seeds == null && duration == null),
                "--story tells one seed: give --seed, and neither --seeds nor --duration");
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    private static long threadsThatFit() {
        return Math.max(1, (Runtime.getRuntime().maxMemory() >> 20) / SEED_MIB);
    }

    private void run(SeedRunner runner) throws InterruptedException {
        var ended = new CountDownLatch(1);
        var end = runner.start(threads, mayContinue()).whenComplete((_, _) -> ended.countDown());
        while (!ended.await(PROGRESS_SECONDS, SECONDS)) {
            spec.commandLine()
                    .getErr()
                    .println(progress(runner) + "; running: " + runner.running());
        }
        var _ = end.join();
    }

    private LongPredicate mayContinue() {
        var isOneSeed = seed != null && duration == null;
        long seedsMax = requireNonNullElse(seeds, isOneSeed ? 1 : Long.MAX_VALUE);
        var limit = duration == null && seed == null && seeds == null ? DEFAULT_DURATION : duration;
        return started -> started < seedsMax && (limit == null || elapsed().compareTo(limit) < 0);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private void explain(PrintWriter out, SeedReport failure) {
        var failed = failure.plan().seed();
        var violation = requireNonNull(failure.violation());
        out.printf("%nSeed %d violates %s. Shrinking it…%n%n", failed, violation.property());
        var shrunk = Shrinker.shrink(failure);
        out.print(new Story(shrunk).brief());
        var cause = requireNonNull(shrunk.violation()).getCause();
        if (cause != null) {
            cause.printStackTrace(out);
        }
        out.printf(
                "%nTo reproduce it: ./balsa simulate %s--seed %d; add --story for the whole run.%n",
                (isOfAutopilot ? "--autopilot " : "")
                        + (isOfBackup ? "--backup " : "")
                        + (isOfRecovery ? "--recovery " : ""),
                failed);
    }

    private String progress(SeedRunner runner) {
        var coverage = runner.coverage();
        return String.format(
                Locale.ROOT,
                "seeds passed: %,d; faults: %,d; calls: %,d; %,d s of virtual time in %,d s",
                runner.passed(),
                section(coverage, FAULT).values().stream().mapToLong(Long::longValue).sum(),
                coverage.of("calls"),
                MILLISECONDS.toSeconds(coverage.of("simulated milliseconds")),
                elapsed().toSeconds());
    }

    private static void print(
            PrintWriter out, String name, String unit, SortedMap<String, Long> counts) {
        out.printf("%-48s %s%n", name, unit);
        counts.forEach((what, count) -> out.printf(Locale.ROOT, "%-48s %,d%n", what, count));
        out.println();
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
