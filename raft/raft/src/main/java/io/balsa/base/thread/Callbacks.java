package io.balsa.base.thread;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.LaneRuntime;

import org.jspecify.annotations.Nullable;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// The boundary around application code. Every call into it goes through here.
///
/// Whatever the code throws, checked or not, comes back as a [Failure], and the interrupt status is
/// cleared: with it, the thread's next read would close a file, and its next wait would spin. What
/// a failure means is the caller's decision; the API's package documentation lists them all.
///
/// Code that blocks is contained by its threads. It runs only on lanes that belong to one replica
/// and never touch the log, and nothing waits for those without a timeout ([#await]).
public final class Callbacks {
    private Callbacks() {}

    /// Application code without a result.
    public interface Action {
        void run() throws Exception;
    }

    /// Application code has thrown the cause.
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Failure(String name, Throwable cause) {
            super(name + " threw " + cause, cause);
        }

        public Throwable thrown() {
            return requireNonNull(getCause());
        }
    }

    /// Calls `code`, and throws a [Failure] if that throws.
    ///
    /// @param name what is called, for messages
    public static <T> T call(String name, Callable<T> code) {
        try {
            return code.call();
        } catch (Throwable thrown) {
            throw new Failure(name, thrown);
        } finally {
            clearInterrupt();
        }
    }

    public static void run(String name, Action code) {
        call(
                name,
                () -> {
                    code.run();
                    return true;
                });
    }

    /// Like [#call], for work that is repeated if it fails. Every exception becomes an
    /// [IOException]; an [Error] is passed on.
    public static <T> T callIo(String name, Callable<T> code) throws IOException {
        try {
            return call(name, code);
        } catch (Failure failure) {
            switch (failure.thrown()) {
                case IOException thrown -> throw thrown;

                case Error thrown -> throw thrown;
                default -> throw new IOException(failure.getMessage(), failure.thrown());
            }
        }
    }

    public static void runIo(String name, Action code) throws IOException {
        callIo(
                name,
                () -> {
                    code.run();
                    return true;
                });
    }

    /// Also for the callbacks of futures, which run within the future's own methods.
    public static void clearInterrupt() {
        Thread.interrupted();
    }

    /// A stream for application code to read, whose interrupt would close the file behind `in`.
    public static InputStream shield(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read() throws IOException {
                clearInterrupt();
                return in.read();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                clearInterrupt();
                return in.read(target, offset, length);
            }

            @Override
            public long skip(long bytes) throws IOException {
                clearInterrupt();
                return in.skip(bytes);
            }
        };
    }

    /// Runs code that may never return on another thread.
    public static <T> CompletableFuture<T> callAside(
            Executor executor, String name, Callable<T> code) {
        var result = new CompletableFuture<T>();
        executor.execute(() -> {
            try {
                result.complete(call(name, code));
            } catch (Failure failure) {
                result.completeExceptionally(failure.thrown());
            }
        });
        return result;
    }

    public static CompletableFuture<Boolean> runAside(Executor executor, Action code) {
        return callAside(
                executor,
                "a callback",
                () -> {
                    code.run();
                    return true;
                });
    }

    /// A copy of `future` for the application, whose callbacks delay neither each other nor Balsa.
    public static <T> CompletableFuture<T> detach(
            CompletableFuture<T> future, LaneRuntime runtime) {
        var copy = new CompletableFuture<T>();
        Executor executor = future.isDone() ? Runnable::run : runtime::callBack;
        var unused =
                future.whenCompleteAsync(
                        (result, failure) -> {
                            if (failure == null) {
                                copy.complete(result);
                            } else {
                                copy.completeExceptionally(unwrapped(failure));
                            }
                        },
                        executor);
        return copy;
    }

    /// Runs `stop`, and then completes `termination`, also if that throws: `close` waits for it.
    ///
    /// @param failure why it stops; null for no failure
    public static void terminate(
            CompletableFuture<Void> termination,
            Runnable stop,
            Supplier<@Nullable Throwable> failure) {
        try {
            stop.run();
        } catch (Throwable thrown) {
            termination.completeExceptionally(requireNonNullElse(failure.get(), thrown));
            throw thrown;
        }
        var reason = failure.get();
        if (reason == null) {
            termination.complete(null);
        } else {
            termination.completeExceptionally(reason);
        }
    }

    /// The exception that a stage of a future has thrown.
    public static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }

    /// Waits at most `nanos` for `future`, despite interrupts. Returns whether it is done.
    public static boolean await(CompletableFuture<?> future, long nanos) {
        return future.isDone()
                || ThreadRuntime.awaitUninterruptibly(
                        nanos,
                        left -> {
                            try {
                                future.get(left, NANOSECONDS);
                                return true;
                            } catch (ExecutionException
                                    | CancellationException
                                    | TimeoutException ended) {
                                return future.isDone();
                            }
                        });
    }
}
