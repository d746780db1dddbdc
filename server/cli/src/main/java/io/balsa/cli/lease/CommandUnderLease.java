package io.balsa.cli.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.cli.terminal.CommandLineFailure;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A command that may run only while a lease is held.
///
/// @param end of the lease. If it is lost, the command and all that it started are ended
/// @param ttl of the lease
/// @param signal completes when this process is to end; the command is then asked to end, too
/// @param loss what it means if the lease is lost, for the error message
public record CommandUnderLease(
        CompletableFuture<Void> end, Duration ttl, CompletableFuture<Void> signal, String loss) {
    /// How long a command may take to end after a signal.
    private static final Duration STOP_MAX = Duration.ofSeconds(10);

    /// The client considers the lease lost a tenth of its TTL before it ends. Half of that is for
    /// the command.
    private static final int STOP_SHARE = 20;

    /// What shells answer if there is no such command.
    private static final int NO_COMMAND = 127;

    /// Runs a command, and returns its exit code.
    ///
    /// @param variables what it finds in its environment, besides that of this process
    /// @throws CommandLineFailure if there is no such command, or if the lease is lost
    public int run(List<String> command, Map<String, String> variables)
            throws InterruptedException {
        var process = start(command, variables);
        var _ =
                CompletableFuture.anyOf(process.onExit(), signal, end.exceptionally(_ -> null))
                        .join();
        if (!process.isAlive()) {
            return process.waitFor();
        }
        if (signal.isDone()) {
            stop(process, STOP_MAX, end); // The lease can still be lost meanwhile.
            return process.waitFor();
        }
        stop(process, ttl.dividedBy(STOP_SHARE), new CompletableFuture<>());
        throw lost();
    }

    /// The failure when the lease is lost.
    public CommandLineFailure lost() {
        return CommandLineFailure.failed("%s: %s".formatted(loss, end.exceptionNow().getMessage()));
    }

    private static Process start(List<String> command, Map<String, String> variables) {
        var builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException failure) {
            throw CommandLineFailure.of(
                    NO_COMMAND,
                    "cannot run %s: %s".formatted(command.getFirst(), failure.getMessage()),
                    new CommandLineFailure.Story("command_not_found", null, "", false),
                    failure);
        }
    }

    /// Ends a command and all that it started: politely first, and by force when the time is up or
    /// the lock is lost. A script gets its signal before its steps, so that it begins no other.
    private static void stop(Process process, Duration most, CompletableFuture<?> loss)
            throws InterruptedException {
        var all = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        all.forEach(ProcessHandle::destroy);
        var exits = all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        try {
            var _ =
                    CompletableFuture.anyOf(CompletableFuture.allOf(exits), loss)
                            .get(most.toMillis(), MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            // Scripts may have started more at their end. Listed first: the dead have no children.
            Stream.concat(all.stream(), all.stream().flatMap(ProcessHandle::descendants))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }
}
