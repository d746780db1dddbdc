package io.balsa.cli.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.cli.terminal.CommandLineFailure;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A child command that may run only while a lease is held.
///
/// @param end completes when the lease ends. If the lease is lost, the command and its descendants
///   are terminated
/// @param ttl the TTL of the lease
/// @param signal completes when this process receives a signal, which is forwarded to the command
/// @param loss the error message if the lease is lost
public record CommandUnderLease(
        CompletableFuture<Void> end, Duration ttl, CompletableFuture<Void> signal, String loss) {
    /// How long a command may take to exit after a signal.
    private static final Duration STOP_MAX = Duration.ofSeconds(10);

    /// The client considers the lease lost a tenth of its TTL before it expires. The command gets
    /// half of that to exit.
    private static final int STOP_SHARE = 20;

    /// The shell's exit code for "command not found".
    private static final int NO_COMMAND = 127;

    private static final long LOOK_MILLIS = 500;

    /// Runs a command, and returns its exit code.
    ///
    /// @param variables environment variables to add to those of this process
    /// @throws CommandLineFailure if there is no such command, or if the lease is lost
    public int run(List<String> command, Map<String, String> variables)
            throws InterruptedException {
        var process = start(command, variables);
        var all =
                familyAt(
                        CompletableFuture.anyOf(
                                process.onExit(), signal, end.exceptionally(_ -> null)),
                        process);
        if (!process.isAlive() && !isOfSignal(process.exitValue()) && !signal.isDone()) {
            return process.exitValue();
        }
        if (signal.isDone() || !process.isAlive()) {
            stop(all, STOP_MAX, end); // The lease can still be lost meanwhile.
            return process.waitFor();
        }
        stop(all, ttl.dividedBy(STOP_SHARE), new CompletableFuture<>());
        throw lost();
    }

    /// Whether it is 128 plus the number of a signal, as for a process that the signal has killed.
    private static boolean isOfSignal(int exitCode) {
        return exitCode > 128 && exitCode <= 128 + 64;
    }

    /// Waits for `event`, and returns the process and then its descendants. It looks for them
    /// meanwhile, because those of a process that has died cannot be found.
    private static Set<ProcessHandle> familyAt(CompletableFuture<Object> event, Process process) {
        var all = new LinkedHashSet<>(List.of(process.toHandle()));
        do {
            var pause =
                    new CompletableFuture<>().completeOnTimeout(true, LOOK_MILLIS, MILLISECONDS);
            var _ = CompletableFuture.anyOf(event, pause).join();
            all.removeIf(each -> !each.isAlive());
            process.descendants().forEach(all::add);
        } while (!event.isDone());
        return all;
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
                    new CommandLineFailure.Details("command_not_found", null, "", false),
                    failure);
        }
    }

    /// Terminates a command and its descendants: with SIGTERM first, and with SIGKILL after the
    /// timeout or when the lock is lost. A script is signalled before its children, so that it
    /// starts no new ones.
    private static void stop(Set<ProcessHandle> all, Duration most, CompletableFuture<?> loss)
            throws InterruptedException {
        all.forEach(ProcessHandle::destroy);
        var exits = all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        try {
            var _ =
                    CompletableFuture.anyOf(CompletableFuture.allOf(exits), loss)
                            .get(most.toMillis(), MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            // Scripts may have spawned more children while exiting. List them before killing: a
            // dead process has no descendants.
            Stream.concat(all.stream(), all.stream().flatMap(ProcessHandle::descendants))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }
}
