package io.balsa.cli.bench;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;

import picocli.CommandLine.Option;

import java.time.Duration;

/// The options for how much load to generate, and for how long.
final class LoadOptions {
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
            description = "Event loop threads of the load generator (default: ${DEFAULT-VALUE}).")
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
