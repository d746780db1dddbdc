package io.balsa.architecture;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.FileDisk;
import io.grpc.Status;
import io.netty.buffer.Unpooled;

import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/// Code that [ServiceSeamsTest] must reject, one violation per method. It never runs.
@SuppressWarnings({"FutureReturnValueIgnored", "WaitNotInLoop"})
final class SeamViolations {
    private SeamViolations() {}

    static final class Nondeterminism {
        long monotonicClock() {
            return System.nanoTime();
        }

        LongSupplier clockAsMethodReference() {
            return System::currentTimeMillis;
        }

        Instant timeOfDay() {
            return Instant.now();
        }

        InstantSource wallClock() {
            return InstantSource.system();
        }

        Thread thread(Runnable task) {
            return Thread.startVirtualThread(task);
        }

        Executor executor() {
            return Executors.newCachedThreadPool();
        }

        Object secureRandom() {
            return new SecureRandom();
        }

        Object threadLocalRandom() {
            return ThreadLocalRandom.current();
        }

        Object random() {
            return new Random();
        }

        Object unseededRandom() {
            return new SplittableRandom();
        }

        int cpus() {
            return Runtime.getRuntime().availableProcessors();
        }

        Object management() {
            return ManagementFactory.getThreadMXBean();
        }

        Object futureTimer(CompletableFuture<?> future) {
            return future.orTimeout(1, SECONDS);
        }

        Object commonPool(CompletableFuture<?> future, Runnable task) {
            return future.thenRunAsync(task);
        }

        Object join(CompletableFuture<?> future) {
            return future.join();
        }

        Object get(Future<?> future) throws Exception {
            return future.get();
        }

        void monitor(Object lock) throws Exception {
            lock.wait();
        }

        void sleep() throws Exception {
            SECONDS.sleep(1);
        }

        void park() {
            LockSupport.park();
        }

        void semaphore(Semaphore permits) {
            permits.acquireUninterruptibly();
        }
    }

    static final class InputOutput {
        boolean files(Path path) {
            return Files.exists(path);
        }

        Object channel(Path path) throws Exception {
            return FileChannel.open(path);
        }

        Object realDisk(Path path) throws Exception {
            return FileDisk.open(path);
        }

        Object socket() {
            return new Socket();
        }

        Object grpc() {
            return Status.fromCodeValue(0);
        }

        Object netty() {
            return Unpooled.buffer();
        }
    }
}
