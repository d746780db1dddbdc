package io.balsa.cli.simulate;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.simulator.Plan;
import io.balsa.simulator.SeedReport;
import io.balsa.simulator.SeedRunner;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.Shrinker;
import io.balsa.simulator.Story;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/// `balsa simulate`.
@Command(
        name = "simulate",
        description = {
            "Runs whole clusters with their clients in virtual time, under random faults, and"
                    + " checks the server's guarantees. It opens no port and writes no file.",
            "One seed determines a run completely. A failing seed is shrunk and told as a story."
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);
    private static final long RANDOM_SEED_MAX = 1_000_000_000_000L;

    /// The heap to reserve for each seed in progress. A typical one retains about 10 MiB.
    private static final long SEED_MIB = 32;

    @Spec private CommandSpec spec = CommandSpec.create();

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

    private Plan plan(long number) {
        return isOfAutopilot ? Plan.ofAutopilot(number) : Plan.of(number);
    }

    @Override
    public Integer call() throws CommandLineFailure, InterruptedException {
        validate();
        Logging.silence();
        var first = seed != null ? seed : ThreadLocalRandom.current().nextLong(RANDOM_SEED_MAX);
        var out = spec.commandLine().getOut();
        if (tellsStory) {
            var report = ServerSimulation.narrate(plan(first));
            out.print(new Story(report).whole());
            out.flush();
            return report.violation() == null ? ExitCode.OK : ExitCode.FAILED;
        }
        var isOneSeed = seed != null && duration == null;
        var runner =
                new SeedRunner(
                        this::plan,
                        first,
                        requireNonNullElse(seeds, isOneSeed ? 1 : Long.MAX_VALUE));
        var progress = new ProgressLine(spec.commandLine().getErr(), runner);
        run(runner, progress);
        out.print(
                new Summary(first, runner.passed(), runner.coverage(), progress.elapsed()).text());
        out.flush();
        var failure = runner.failure();
        if (failure != null) {
            explain(failure, out);
        }
        return failure == null ? ExitCode.OK : ExitCode.FAILED;
    }

    private void validate() throws CommandLineFailure {
        if (threads < 1) {
            throw CommandLineFailure.usage("--threads must be at least 1");
        }
        if (threads > threadsThatFit()) {
            throw CommandLineFailure.usage(
                    ("--threads %d needs a heap of %d MiB: use at most %d,"
                                    + " or raise -Xmx in BALSA_JAVA_OPTS")
                            .formatted(threads, threads * SEED_MIB, threadsThatFit()));
        }
        if (seeds != null && seeds < 1) {
            throw CommandLineFailure.usage("--seeds must be at least 1");
        }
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

    private void run(SeedRunner runner, ProgressLine progress) throws InterruptedException {
        var limit = duration == null && seed == null && seeds == null ? DEFAULT_DURATION : duration;
        BooleanSupplier mayContinue =
                () -> limit == null || progress.elapsed().compareTo(limit) < 0;
        var workers = new ArrayList<CompletableFuture<Void>>();
        for (var count = 0; count < threads; count++) {
            workers.add(
                    CompletableFuture.runAsync(
                            () -> runner.work(mayContinue), Thread.ofPlatform().daemon()::start));
        }
        progress.showUntil(CompletableFuture.allOf(workers.toArray(CompletableFuture<?>[]::new)));
    }

    private static void explain(SeedReport failure, PrintWriter out) {
        var failed = failure.plan().seed();
        var violation = requireNonNull(failure.violation());
        out.printf("%nSeed %d violates %s. Shrinking it…%n%n", failed, violation.property());
        out.flush();
        var shrunk = Shrinker.shrink(failure);
        out.print(new Story(shrunk).brief());
        var cause = requireNonNull(shrunk.violation()).getCause();
        if (cause != null) {
            cause.printStackTrace(out);
        }
        out.printf(
                "%nTo reproduce it: balsa simulate %s--seed %d; add --story for the whole run.%n",
                failure.plan().isOfAutopilot() ? "--autopilot " : "", failed);
        out.flush();
    }
}
