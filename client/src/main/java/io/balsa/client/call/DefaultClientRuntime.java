package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The clock of this process, and the threads of one client.
///
/// All are platform threads, which the operating system preempts. Virtual threads and the common
/// pool are shared with the application, which can keep them busy for longer than a lease lasts.
///
/// - The *control* thread runs the timers and renews leases. It runs no user code.
/// - *Workers* complete futures and call listeners. Their pool has no queue: if all are busy, it
///   starts another one, so that no task ever waits for user code.
/// - The *log* thread calls the application's log appenders, which may block too.
///
/// A virtual thread must not even wait for a lock of the client. A released lock wakes one waiter,
/// and if that one finds no free carrier, the platform threads behind it wait as long. So virtual
/// threads hand their work to the *entrance*, a lock-free queue that a worker drains.
///
/// Threads start on demand, and end when they are idle.
public final class DefaultClientRuntime implements ClientRuntime {
    private static final long IDLE_MILLIS = 10_000;
    private static final long IDLE_MILLIS_WHEN_CLOSED = 10;

    /// Further lines are dropped while the log blocks.
    private static final int QUEUED_LINES_MAX = 1_000;

    private static final long THREAD_RETRY_NANOS = MILLISECONDS.toNanos(10);

    private static final String PROCESS_NAME = ProcessHandle.current().pid() + "@" + hostName();

    private final SecureRandom random = new SecureRandom();
    private final ScheduledThreadPoolExecutor control =
            new ScheduledThreadPoolExecutor(1, threads("control"));
    private final ThreadPoolExecutor workers =
            pool("worker", Integer.MAX_VALUE, new SynchronousQueue<>());
    private final ThreadPoolExecutor log =
            pool("log", 1, new LinkedBlockingQueue<>(QUEUED_LINES_MAX));

    private final SerialExecutor entrance = new SerialExecutor(this);

    public DefaultClientRuntime() {
        control.setKeepAliveTime(IDLE_MILLIS, MILLISECONDS);
        control.allowCoreThreadTimeOut(true);
        log.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    private static ThreadPoolExecutor pool(
            String name, int threadsMax, BlockingQueue<Runnable> queue) {
        return new ThreadPoolExecutor(
                0, threadsMax, IDLE_MILLIS, MILLISECONDS, queue, threads(name));
    }

    /// A thread inherits nothing from the one that happens to need it first.
    private static ThreadFactory threads(String name) {
        var classLoader = Thread.currentThread().getContextClassLoader();
        return task -> {
            var thread = new Thread(null, task, "balsa-client-" + name, 0, false);
            thread.setContextClassLoader(classLoader);
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void control(Runnable task) {
        controlAfter(0, task);
    }

    @Override
    public void controlAfter(long nanos, Runnable task) {
        onPlatformThread(
                () -> Results.ignore(control.schedule(() -> runLogged(task), nanos, NANOSECONDS)));
    }

    /// Java 17 has no `Thread.isVirtual`.
    private static boolean isOnVirtualThread() {
        return Thread.currentThread().getClass().getName().endsWith("VirtualThread");
    }

    private void onPlatformThread(Runnable step) {
        if (isOnVirtualThread()) {
            entrance.execute(step);
        } else {
            step.run();
        }
    }

    @Override
    public <T> CompletableFuture<T> enter(Supplier<CompletableFuture<T>> operation) {
        if (!isOnVirtualThread()) {
            return operation.get();
        }
        var result = new CompletableFuture<T>();
        entrance.execute(() -> {
            var outcome = CompletableFuture.completedFuture(operation).thenCompose(Supplier::get);
            Results.ignore(
                    outcome.whenCompleteAsync(
                            (value, thrown) -> Results.complete(result, value, thrown),
                            avoiding(Thread.currentThread())));
        });
        return result;
    }

    /// Runs tasks in place, except on this thread.
    private Executor avoiding(Thread thread) {
        return task -> {
            if (thread.equals(Thread.currentThread())) {
                start(task);
            } else {
                task.run();
            }
        };
    }

    /// The executor would keep a failure in a future that nobody reads.
    private void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            log(Level.ERROR, "internal error: " + failure, failure);
        }
    }

    @Override
    public void start(Runnable task) {
        try {
            if (!isOnVirtualThread()) {
                workers.execute(task);
            } else if (!workers.getQueue().offer(task)) { // Growing the pool takes its lock.
                workers.getThreadFactory().newThread(() -> start(task)).start();
            }
        } catch (OutOfMemoryError noThread) { // The task may be the signal that a lock is lost.
            Results.ignore(control.schedule(() -> start(task), THREAD_RETRY_NANOS, NANOSECONDS));
        }
    }

    @Override
    public void startAfter(long nanos, Runnable task) {
        controlAfter(nanos, () -> start(task));
    }

    @Override
    public String processName() {
        return PROCESS_NAME;
    }

    /// Avoids `InetAddress.getLocalHost`, whose DNS lookup can take seconds.
    private static String hostName() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
        } catch (IOException notLinux) {
            var environment = System.getenv();
            return environment.getOrDefault(
                    "HOSTNAME", environment.getOrDefault("COMPUTERNAME", "unknown"));
        }
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    /// The logger is looked up lazily, so a client that logs nothing does not initialize logging.
    @Override
    public void log(Level level, String line, @Nullable Throwable failure) {
        Runnable append = () -> System.getLogger("io.balsa.client").log(level, line, failure);
        onPlatformThread(() -> log.execute(append));
    }

    /// The pools are not shut down, because the failures of the last calls are yet to be delivered.
    @Override
    public void close() {
        for (var timer : List.copyOf(control.getQueue())) {
            if (control.remove(timer)) {
                control.execute(timer);
            }
        }
        for (var pool : List.of(control, workers, log)) {
            pool.setKeepAliveTime(IDLE_MILLIS_WHEN_CLOSED, MILLISECONDS);
        }
    }
}
