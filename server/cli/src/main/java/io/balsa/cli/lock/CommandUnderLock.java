package io.balsa.cli.lock;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.cli.lease.CommandUnderLease;
import io.balsa.cli.lease.DelayedShutdown;
import io.balsa.cli.lock.LockCommand.LockOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.recipes.HeldLock;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Acquires a lock and holds it while a command runs, or until the process receives a signal.
///
/// The lock is released only after the command has exited.
final class CommandUnderLock {
    private final String name;
    private final String value;
    private final List<String> command;
    private final LockOptions options;

    private final DelayedShutdown shutdown = new DelayedShutdown();

    CommandUnderLock(String name, String value, List<String> command, LockOptions options) {
        options.connection().checkDashes(command);
        this.name = checked(name);
        this.value = value;
        this.command = command;
        this.options = options;
    }

    /// Returns the exit code.
    ///
    /// @param verb the first words of the line printed after acquiring the lock
    int run(String verb) throws InterruptedException {
        var exitCode = ExitCode.FAILED;
        try (var client = options.connection().client()) {
            var recipes = client.recipes().withTtl(options.ttl());
            // Before this point there is nothing to release, so the JVM may exit immediately.
            shutdown.begin();
            var request =
                    value.isEmpty()
                            ? recipes.lock(name).acquireAsync()
                            : recipes.election(name).campaignAsync(value);
            try (var lock = acquire(client, request)) {
                exitCode = hold(verb, lock);
                return exitCode;
            }
        } finally {
            shutdown.end(exitCode);
        }
    }

    private int hold(String verb, HeldLock lock) throws InterruptedException {
        var holding = new CommandUnderLease(lock.end(), lock.ttl(), shutdown.signal(), loss());
        if (!command.isEmpty()) {
            return holding.run(command, variables(lock));
        }
        var token = lock.fencingToken();
        var json = OutputJson.object().put("name", name).put("key", lock.key().text());
        options.connection()
                .output()
                .printLine(
                        json.put("fencing_token", token),
                        "%s %s, fencing token %d".formatted(verb, name, token));
        var end = lock.end().exceptionally(_ -> null);
        var _ = CompletableFuture.anyOf(shutdown.signal(), end).join();
        if (!shutdown.signal().isDone()) {
            throw holding.lost();
        }
        return ExitCode.OK;
    }

    /// Validates a lock name.
    static String checked(String name) {
        if (name.isEmpty()) {
            throw CommandLineFailure.usage("NAME is empty");
        }
        return name;
    }

    private String loss() {
        return "lock %s was lost, and another client may acquire it".formatted(name);
    }

    private static Map<String, String> variables(HeldLock lock) {
        return Map.of(
                "BALSA_FENCING_TOKEN",
                "" + lock.fencingToken(),
                "BALSA_LOCK_KEY",
                lock.key().text());
    }

    /// Waits until the lock is acquired, the attempt fails, a signal arrives, or `--wait` expires.
    private HeldLock acquire(CommandLineClient client, CompletableFuture<HeldLock> lock) {
        var interruption =
                shutdown.signal()
                        .thenRun(() -> {
                            throw CommandLineFailure.failed("interrupted");
                        });
        try {
            return client.await(
                    "waiting for " + name,
                    CompletableFuture.anyOf(lock, interruption, timeout())
                            .thenApply(HeldLock.class::cast));
        } catch (CommandLineFailure failure) {
            lock.cancel(false);
            throw failure;
        }
    }

    private CompletableFuture<?> timeout() {
        var most = options.waitMax();
        if (most == null) {
            return new CompletableFuture<>();
        }
        var later = CompletableFuture.delayedExecutor(most.toMillis(), MILLISECONDS);
        return CompletableFuture.runAsync(
                () -> {
                    throw CommandLineFailure.unavailable(
                            "timed out waiting for %s after %d ms"
                                    .formatted(name, most.toMillis()));
                },
                later);
    }
}
