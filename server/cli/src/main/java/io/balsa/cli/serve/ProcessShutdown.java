package io.balsa.cli.serve;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.server.Server;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/// Exits the process on a signal, or when its member fails.
final class ProcessShutdown {
    /// Longer than the client port waits for open requests.
    private static final long CLOSE_SECONDS_MAX = 30;

    /// How long the exit waits for blocked output.
    private static final long OUTPUT_TIMEOUT_MILLIS = 5_000;

    private static final String OUT_OF_MEMORY =
            "out of memory: the process is exiting. Raise the heap size"
                    + " (-Xmx), or lower its limits";

    private final Thread hook = new Thread(this::end, "ending");

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    /// Null while the member is starting.
    private volatile @Nullable Server running;

    private ProcessShutdown() {}

    /// On SIGTERM and Ctrl-C from now on: closes the member, then exits with 0, or with 1 if it has
    /// failed. Otherwise the JVM would exit with the signal's code, which a supervisor would treat
    /// as a crash.
    static ProcessShutdown onSignal() {
        var shutdown = new ProcessShutdown();
        Runtime.getRuntime().addShutdownHook(shutdown.hook);
        return shutdown;
    }

    /// What the member must complete if it fails, even before it is up.
    CompletableFuture<Throwable> failure() {
        return failure;
    }

    /// A member that can no longer serve shuts itself down. If that hangs, the process exits
    /// anyway, because a supervisor restarts it only after it has exited.
    void onStarted(Server server) {
        running = server;
        Thread.ofPlatform().daemon().name("end-after-failure").start(() -> endAfterFailure(server));
    }

    /// The member cannot start or go on. The caller reports that, and chooses the exit code.
    void onFailed(Throwable reason) {
        failure.complete(reason);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process is already exiting.
        }
    }

    /// A member that is starting may wait for its cluster indefinitely. A start is safe against a
    /// crash at any point, so the process then exits at once.
    private void end() {
        var server = running;
        if (server != null) {
            end(server);
        } else {
            LoggerFactory.getLogger(Server.class).info("stopping before the member has started");
            halt(failure.isDone() ? ExitCode.FAILED : ExitCode.OK);
        }
    }

    private static void end(Server server) {
        var exitCode = ExitCode.FAILED;
        try {
            Thread.ofPlatform().daemon().start(server::close);
            server.termination().get(CLOSE_SECONDS_MAX, SECONDS);
            exitCode = ExitCode.OK;
        } catch (ExecutionException | TimeoutException _) {
            // The member failed, or did not stop in time.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            halt(exitCode); // Also when no more threads can be started.
        }
    }

    /// Flushes the log and halts.
    private static void halt(int exitCode) {
        try {
            Logging.flush();
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private static void endAfterFailure(Server server) {
        var failure = server.failure();
        CompletableFuture.anyOf(failure, server.termination().exceptionally(_ -> null)).join();
        if (!server.failure().isDone()) {
            return;
        }
        var reason = failure.join();
        try {
            server.termination().get(CLOSE_SECONDS_MAX, SECONDS);
        } catch (ExecutionException _) {
            exitSoon();
        } catch (TimeoutException _) {
            haltWith("the member did not shut down cleanly after a fatal error: " + reason);
        } catch (InterruptedException | Error _) {
            haltWith(OUT_OF_MEMORY);
        }
    }

    /// Normally the main thread prints the reason and exits. It cannot if the output is blocked.
    private static void exitSoon() {
        try {
            MILLISECONDS.sleep(OUTPUT_TIMEOUT_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            halt(ExitCode.FAILED);
        }
    }

    /// With `-XX:+ExitOnOutOfMemoryError`, which the `balsa` launcher sets, the JVM exits on the
    /// first `OutOfMemoryError`. Without it, this handler exits when one has killed a thread.
    static void onOutOfMemory() {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            if (failure instanceof OutOfMemoryError) {
                haltWith(OUT_OF_MEMORY);
            }
            // Not created earlier, so that Logback is configured only once.
            LoggerFactory.getLogger(ProcessShutdown.class)
                    .error("uncaught exception in thread {}", thread.getName(), failure);
        });
    }

    /// Printing blocks if nothing reads the output. That must not keep the process alive.
    private static void haltWith(String message) {
        try {
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> System.err.println("balsa: " + message))
                    .join(OUTPUT_TIMEOUT_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError _) {
            System.err.println("balsa: " + message); // Not enough memory for another thread.
        } finally {
            halt(ExitCode.FAILED);
        }
    }

    /// Exits when stdin reaches EOF: the parent process holds the other end of the pipe.
    void followStdin() {
        Thread.ofPlatform().daemon().name("stdin").start(ProcessShutdown::awaitEndOfStdin);
    }

    private static void awaitEndOfStdin() {
        try {
            while (System.in.read() >= 0) {
                // The content does not matter.
            }
        } catch (IOException _) {
            // Treated as EOF.
        }
        System.exit(ExitCode.FAILED); // The hook chooses the code, unless the member has failed.
    }
}
