package io.balsa.cli.lock;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;

/// The options for acquiring and holding a lock.
final class LockOptions {
    @Option(
            names = "--ttl",
            defaultValue = "10s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = {
                "TTL of the lock's lease: how long others wait if this process"
                        + " dies or is disconnected",
                "(default: ${DEFAULT-VALUE})."
            })
    private Duration ttl = Duration.ZERO;

    @Option(
            names = "--wait",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "How long to wait for the lock (default: forever).")
    private @Nullable Duration wait;

    @Mixin private ClientCommandOptions client = new ClientCommandOptions();

    Duration ttl() {
        if (!ttl.isPositive()) {
            throw CommandLineFailure.usage("--ttl must be at least 1ms");
        }
        return ttl;
    }

    /// Null if there is no limit.
    @Nullable Duration waitMax() {
        return wait;
    }

    ClientCommandOptions client() {
        return client;
    }
}
