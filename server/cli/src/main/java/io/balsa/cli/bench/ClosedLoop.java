package io.balsa.cli.bench;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.OperatingSystemMXBean;

import io.balsa.cli.bench.BenchResult.Failed;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/// One run with a fixed number of requests in flight: each client sends its next request when the
/// previous one completes. After a failure the client pauses, so that a broken target is not
/// flooded.
///
/// This is subject to coordinated omission: a target that stalls gets fewer requests, and the stall
/// counts only once per client. To measure latency at a fixed request rate, use another tool.
final class ClosedLoop<Q, A> {
    /// The interval at which progress is reported and timed-out requests are cancelled.
    private static final long LAP_NANOS = SECONDS.toNanos(1);

    private static final Executor AFTER_A_PAUSE =
            CompletableFuture.delayedExecutor(10, MILLISECONDS);

    /// Responses are handled on the thread that reads them.
    private static final CallOptions DIRECT = CallOptions.DEFAULT.withExecutor(Runnable::run);

    private static final int SIGNIFICANT_DIGITS = 3;

    private final Load load;
    private final MethodDescriptor<Q, A> method;
    private final LongFunction<Q> requests;
    private final List<Client> clients;
    private final CountDownLatch running;
    private final AtomicLong tickets = new AtomicLong();
    private final Recorder lapNanos = new Recorder(SIGNIFICANT_DIGITS);
    private final Histogram totalNanos = new Histogram(SIGNIFICANT_DIGITS);
    private final Map<String, Failed> failures = new ConcurrentHashMap<>();
    private volatile long ticketsMax;

    /// @param channels the clients take turns on them
    /// @param clients the number of requests in flight
    /// @param timeout after which a request counts as failed
    record Load(List<Channel> channels, int clients, Duration timeout) {}

    /// @param requests makes the request with a number, which counts up from 0
    ClosedLoop(Load load, MethodDescriptor<Q, A> method, LongFunction<Q> requests) {
        this.load = load;
        this.method = method;
        this.requests = requests;
        this.clients = IntStream.range(0, load.clients).mapToObj(Client::new).toList();
        this.running = new CountDownLatch(load.clients);
    }

    /// Sends requests until either limit is reached. Call it once.
    ///
    /// Throughput counts only responses received while it was sending. Requests still in flight
    /// after that count for latency and failures, so one stuck request does not stretch the time.
    ///
    /// @param progress receives a line every second
    BenchResult run(long nanosMax, long requestsMax, Consumer<String> progress)
            throws InterruptedException {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        var cpuStart = system.getProcessCpuTime();
        var start = System.nanoTime();
        ticketsMax = requestsMax;
        clients.forEach(Client::next);
        var elapsed = 0L;
        while (elapsed < nanosMax && !awaitEnd(Math.min(LAP_NANOS, nanosMax - elapsed))) {
            var before = elapsed;
            elapsed = System.nanoTime() - start;
            progress.accept(describe(lap(), elapsed, elapsed - before));
        }
        ticketsMax = 0;
        lap();
        var pace =
                new BenchResult.Pace(
                        totalNanos.getTotalCount(),
                        System.nanoTime() - start,
                        system.getProcessCpuTime() - cpuStart);
        while (!awaitEnd(LAP_NANOS / 10)) {
            lap();
        }
        lap();
        return new BenchResult(pace, totalNanos, new TreeMap<>(failures));
    }

    /// Waits until no request is in flight. If that takes too long, it cancels those that have
    /// timed out: a timer for each request would cost more than the request.
    private boolean awaitEnd(long nanosMax) throws InterruptedException {
        var hasEnded = running.await(nanosMax, NANOSECONDS);
        if (!hasEnded) {
            clients.forEach(Client::cancelIfOverdue);
        }
        return hasEnded;
    }

    private Histogram lap() {
        var lap = lapNanos.getIntervalHistogram();
        totalNanos.add(lap);
        return lap;
    }

    private String describe(Histogram lap, long elapsedNanos, long nanos) {
        var failed = Failed.total(failures);
        return String.format(
                Locale.ROOT,
                "%3d s  %,9.0f/s  p50 %.2f ms  p99 %.2f ms%s",
                NANOSECONDS.toSeconds(elapsedNanos),
                lap.getTotalCount() * 1e9 / nanos,
                lap.getValueAtPercentile(50) / 1e6,
                lap.getValueAtPercentile(99) / 1e6,
                failed == 0 ? "" : "  failed %,d".formatted(failed));
    }

    private final class Client extends ClientCall.Listener<A> {
        private long turn;
        private long sentNanos;
        private volatile @Nullable ClientCall<Q, A> call;
        private volatile boolean isTimedOut;

        Client(int number) {
            turn = number;
        }

        void next() {
            var ticket = tickets.getAndIncrement();
            if (ticket >= ticketsMax) {
                running.countDown();
                return;
            }
            var request = requests.apply(ticket);
            var next =
                    load.channels
                            .get((int) (turn++ % load.channels.size()))
                            .newCall(method, DIRECT);
            sentNanos = System.nanoTime();
            isTimedOut = false;
            call = next;
            next.start(this, new Metadata());
            next.request(2); // One response, plus one to detect an unexpected second.
            next.sendMessage(request);
            next.halfClose();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
                lapNanos.recordValue(System.nanoTime() - sentNanos);
                next();
                return;
            }
            var reason =
                    isTimedOut ? Status.DEADLINE_EXCEEDED.withDescription("timed out") : status;
            var cause = reason.getCause();
            var why =
                    requireNonNullElse(
                            cause == null ? reason.getDescription() : cause.getMessage(),
                            "no details");
            failures.merge(reason.getCode().name(), new Failed(1, why), Failed::plus);
            AFTER_A_PAUSE.execute(this::next);
        }

        /// Reads the call before its send time, so at worst it cancels a finished call, which does
        /// nothing.
        void cancelIfOverdue() {
            var current = call;
            if (current != null && System.nanoTime() - sentNanos > load.timeout.toNanos()) {
                isTimedOut = true;
                current.cancel("timed out", null);
            }
        }
    }
}
