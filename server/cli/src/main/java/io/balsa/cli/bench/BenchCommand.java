package io.balsa.cli.bench;

import com.google.protobuf.ByteString;

import io.balsa.cli.bench.BenchPlan.KeySpace;
import io.balsa.cli.bench.BenchPlan.Target;
import io.balsa.cli.bench.BenchResult.Comparison;
import io.balsa.cli.bench.BenchRun.ProgressPrinter;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;

/// `balsa bench put|get`.
@Command(
        name = "bench",
        description = {
            "Benchmarks put or get against Balsa, or any server with etcd's v3 KV service.",
            "Closed loop: each client waits for its response before sending the next request."
        })
public final class BenchCommand implements Callable<Integer> {
    enum Operation {
        PUT,
        GET
    }

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "put|get", description = "The operation to measure.")
    private Operation operation = Operation.PUT;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private LoadOptions load = new LoadOptions();

    @Mixin private WorkloadOptions workload = new WorkloadOptions();

    @Mixin private OutputOption output = new OutputOption();

    @Option(
            names = "--progress",
            description = "Show progress even if the output is not a terminal.")
    private boolean progress;

    @Option(
            names = "--interleave",
            paramLabel = "NAME=ENDPOINTS,NAME=ENDPOINTS",
            description = "Compare several targets in alternating rounds, instead of --endpoints.")
    private String interleave = "";

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "Rounds of --interleave (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--warmup-rounds",
            description = "Unmeasured rounds to run first, to warm up the load generator's JIT.")
    private int warmUpRounds;

    @Option(
            names = "--warmup-clients",
            description =
                    "Clients in the warm-up rounds, if more than --clients; more warm"
                            + " it up faster.")
    private int warmUpClients;

    @Override
    public Integer call() throws InterruptedException {
        var settings = connection.settings();
        return interleave.isEmpty()
                ? one(
                        new Target(
                                "target",
                                settings.endpoints(),
                                settings.security(),
                                settings.login()))
                : compare(Target.parseAll(interleave, settings));
    }

    private int one(Target target) throws InterruptedException {
        var plan = plan(target.endpoints().size());
        var result = new BenchRun(target, plan, progress()).result();
        output.print(plan.json().setAll(result.json()), result.text(plan));
        return result.responses() > 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    private int compare(List<Target> targets) throws InterruptedException {
        if (rounds < 1 || targets.size() < 2) {
            throw CommandLineFailure.usage(
                    "--interleave takes at least two targets, and --rounds 1 or more");
        }
        LoadOptions.requireWithin("--warmup-clients", warmUpClients, 0, LoadOptions.CLIENTS_MAX);
        var all = new ArrayList<List<BenchResult>>();
        var endpointsMax = targets.stream().mapToInt(t -> t.endpoints().size()).max().orElse(1);
        var plan = plan(endpointsMax);
        for (var round = 0; round < Math.max(0, warmUpRounds) + rounds; round++) {
            var load = round < warmUpRounds ? plan.withAtLeast(warmUpClients) : plan;
            all.add(round(targets, load, round));
        }
        var names = targets.stream().map(Target::name).toList();
        var comparison = new Comparison(names, all.subList(all.size() - rounds, all.size()));
        output.print(plan.json().setAll(comparison.json()), comparison.text());
        return ExitCode.OK;
    }

    /// Odd rounds run the targets in reverse order, to cancel out ordering effects.
    private List<BenchResult> round(List<Target> targets, BenchPlan plan, int round)
            throws InterruptedException {
        var order = round % 2 == 0 ? targets : targets.reversed();
        var results = new ArrayList<BenchResult>();
        for (var target : order) {
            results.add(
                    new BenchRun(target, round == 0 ? plan : plan.filled(), progress()).result());
        }
        return round % 2 == 0 ? results : results.reversed();
    }

    private BenchPlan plan(int endpointCount) {
        var space = workload.space();
        var value = value();
        return switch (operation) {
            case PUT ->
                    new BenchPlan(
                            new Workload.Puts(space, value),
                            null,
                            load.load(endpointCount),
                            load.length());
            case GET ->
                    new BenchPlan(
                            new Workload.Gets(space, workload.serializable()),
                            workload.fill() ? new Workload.Fill(space, value) : null,
                            load.load(endpointCount),
                            load.length());
        };
    }

    /// Random, so that it is incompressible; seeded, so that runs are comparable.
    private ByteString value() {
        var value = new byte[workload.valueBytes()];
        new Random(1).nextBytes(value);
        return ByteString.copyFrom(value);
    }

    private ProgressPrinter progress() {
        var style =
                Terminal.isInteractive()
                        ? ProgressPrinter.Style.ONE_LINE
                        : progress ? ProgressPrinter.Style.LINES : ProgressPrinter.Style.NONE;
        return new ProgressPrinter(spec.commandLine().getErr(), style);
    }

    /// The options for how much load to generate, and for how long.
    static final class LoadOptions {
        /// Limits memory. Far more than one generator can handle.
        static final int CLIENTS_MAX = 1_000_000;

        @Option(
                names = {"-c", "--clients"},
                defaultValue = "64",
                description = "Total number of concurrent requests (default: ${DEFAULT-VALUE}).")
        private int clients;

        @Option(
                names = "--connections",
                description = "Connections, spread over the endpoints (default: one per endpoint).")
        private int connections;

        @Option(
                names = "--threads",
                defaultValue = "1",
                description =
                        "Event loop threads of the load generator (default: ${DEFAULT-VALUE}).")
        private int threads;

        @Option(
                names = {"-d", "--duration"},
                defaultValue = "10s",
                converter = DurationConverter.class,
                description = "Length of the measurement, such as 500ms, 10s, 2m (default: 10s).")
        private Duration duration = Duration.ZERO;

        @Option(
                names = {"-n", "--requests"},
                description = "Stop after this many requests.")
        private long requests;

        @Option(
                names = "--warmup",
                defaultValue = "2s",
                converter = DurationConverter.class,
                description = "Warm-up time before the measurement (default: 2s; 0s for none).")
        private Duration warmup = Duration.ZERO;

        @Option(
                names = "--timeout",
                defaultValue = "5s",
                converter = DurationConverter.class,
                description = "Timeout of each request (default: 5s).")
        private Duration timeout = Duration.ZERO;

        /// @throws CommandLineFailure if an option is out of range; the message says which
        BenchPlan.Load load(int endpointCount) {
            requireWithin("--clients", clients, 1, CLIENTS_MAX);
            requireWithin("--connections", connections, 0, CLIENTS_MAX);
            requireWithin("--threads", threads, 1, 1024);
            var each = connections == 0 ? endpointCount : connections;
            return new BenchPlan.Load(clients, each, threads, timeout);
        }

        BenchPlan.Length length() {
            if (requests < 0) {
                throw CommandLineFailure.usage("--requests must be at least 1");
            }
            return requests == 0
                    ? new BenchPlan.Length(warmup, duration, Long.MAX_VALUE)
                    : new BenchPlan.Length(warmup, Duration.ofNanos(Long.MAX_VALUE / 2), requests);
        }

        static void requireWithin(String option, int value, int min, int max) {
            if (value < min || value > max) {
                throw CommandLineFailure.usage(
                        "%s must be %d to %d, not %d".formatted(option, min, max, value));
            }
        }
    }

    /// The options for which requests to send.
    static final class WorkloadOptions {
        private static final int VALUE_BYTES_MAX = 64 << 20;

        @Option(
                names = "--keys",
                defaultValue = "10000",
                description = "Number of distinct keys (default: ${DEFAULT-VALUE}).")
        private long keys;

        @Option(
                names = "--key-bytes",
                defaultValue = "16",
                description = "Key size in bytes (default: ${DEFAULT-VALUE}).")
        private int keyBytes;

        @Option(
                names = "--value-bytes",
                defaultValue = "256",
                description = "Value size in bytes (default: ${DEFAULT-VALUE}).")
        private int valueBytes;

        @Option(
                names = "--consistency",
                defaultValue = "linearizable",
                description = "For get: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
        private Consistency consistency = Consistency.LINEARIZABLE;

        @Option(
                names = "--no-fill",
                description = "For get: read existing keys, instead of writing all keys first.")
        private boolean noFill;

        /// @throws CommandLineFailure if the keys do not fit; the message says why
        KeySpace space() {
            return new KeySpace(keyBytes, keys);
        }

        int valueBytes() {
            if (valueBytes < 0 || valueBytes > VALUE_BYTES_MAX) {
                throw CommandLineFailure.usage(
                        "--value-bytes must be 0 to %d".formatted(VALUE_BYTES_MAX));
            }
            return valueBytes;
        }

        boolean serializable() {
            return consistency == Consistency.SERIALIZABLE;
        }

        boolean fill() {
            return !noFill;
        }
    }

    /// What a read guarantees.
    enum Consistency {
        /// Sees every write that was acknowledged before it began.
        LINEARIZABLE,
        /// Sees what the contacted member has applied, which may be stale.
        SERIALIZABLE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
