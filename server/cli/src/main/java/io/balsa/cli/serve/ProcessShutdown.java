package io.balsa.cli.serve;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.server.Server;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/// Ends the process when it gets a signal, or when its member fails.
final class ProcessShutdown {
    /// Longer than the client port waits for open requests.
    private static final long CLOSE_SECONDS_MAX = 30;

    /// How long the end waits for whoever reads the output.
    private static final long LAST_WORD_MILLIS_MAX = 5_000;

    private static final String OUT_OF_MEMORY =
            "out of memory: the process ends. Give it more (-Xmx), or lower its limits";

    private ProcessShutdown() {}

    /// On SIGTERM and Ctrl-C: closes the member, then exits with 0, or with 1 if it had failed.
    /// Without this, Java would report the signal as the exit code, and a supervisor would take
    /// that for a crash.
    static void onSignal(Server server) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(server), "ending"));
    }

    private static void end(Server server) {
        var exitCode = ExitCode.FAILED;
        try {
            Thread.ofPlatform().daemon().start(server::close);
            server.termination().get(CLOSE_SECONDS_MAX, SECONDS);
            exitCode = ExitCode.OK;
        } catch (ExecutionException | TimeoutException _) {
            // The member had to stop by itself, or does not end.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            halt(exitCode); // Also where no thread can be started any more.
        }
    }

    /// Ends the process after its last log lines.
    private static void halt(int exitCode) {
        try {
            Logging.flush();
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    /// A member that cannot serve any more closes by itself. If that hangs, the process ends all
    /// the same, because a supervisor would not start another one before.
    static void onFailure(Server server) {
        Thread.ofPlatform().daemon().name("end-after-failure").start(() -> endAfterFailure(server));
    }

    private static void endAfterFailure(Server server) {
        var reason = server.failure().join();
        try {
            server.termination().get(CLOSE_SECONDS_MAX, SECONDS);
        } catch (ExecutionException _) {
            exitSoon();
        } catch (TimeoutException _) {
            haltWith("the member had to stop, and does not end cleanly: " + reason);
        } catch (InterruptedException | Error _) {
            haltWith(OUT_OF_MEMORY);
        }
    }

    /// The main thread prints the reason and exits. If nobody reads the output, it cannot.
    private static void exitSoon() {
        try {
            MILLISECONDS.sleep(LAST_WORD_MILLIS_MAX);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            halt(ExitCode.FAILED);
        }
    }

    /// With `-XX:+ExitOnOutOfMemoryError`, which the launcher `balsa` sets, Java ends at the first
    /// lack of memory. Without it, the process ends here when that has killed a thread.
    static void onLackOfMemory() {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            if (failure instanceof OutOfMemoryError) {
                haltWith(OUT_OF_MEMORY);
            }
            // Not created earlier, because the first logger fixes the configuration of all.
            LoggerFactory.getLogger(ProcessShutdown.class)
                    .error("the thread {} has ended by mistake", thread.getName(), failure);
        });
    }

    /// Printing may block if nobody reads the output. That must not keep the process alive.
    private static void haltWith(String lastWord) {
        try {
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> System.err.println("balsa: " + lastWord))
                    .join(LAST_WORD_MILLIS_MAX);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError _) {
            System.err.println("balsa: " + lastWord); // There is no room for another thread.
        } finally {
            halt(ExitCode.FAILED);
        }
    }

    /// Ends the process when its input ends: the process that started this one holds the other end
    /// of the pipe.
    static void followStdin() {
        Thread.ofPlatform().daemon().name("stdin").start(ProcessShutdown::awaitEndOfStdin);
    }

    private static void awaitEndOfStdin() {
        try {
            while (System.in.read() >= 0) {
                // The content does not matter.
            }
        } catch (IOException _) {
            // The input has ended, too.
        }
        System.exit(ExitCode.OK);
    }
}
