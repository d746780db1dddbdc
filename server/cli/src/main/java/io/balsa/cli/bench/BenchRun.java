package io.balsa.cli.bench;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.OperatingSystemMXBean;

import io.balsa.cli.bench.BenchPlan.Load;
import io.balsa.cli.bench.BenchPlan.Target;
import io.balsa.cli.bench.RequestStatistics.Failed;
import io.balsa.cli.terminal.CommandLineFailure;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One plan for one target: fill, warm up, measure.
final class BenchRun {
    /// The interval at which progress is shown and timed-out requests are cancelled.
    private static final long LAP_NANOS = SECONDS.toNanos(1);

    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final Target target;
    private final BenchPlan plan;
    private final ProgressPrinter progress;

    BenchRun(Target target, BenchPlan plan, ProgressPrinter progress) {
        this.target = target;
        this.plan = plan;
        this.progress = progress;
    }

    /// @throws CommandLineFailure if the target does not respond, or the initial fill fails
    BenchResult result() throws InterruptedException {
        try (var connections = Connections.open(target, plan.load())) {
            logIn(connections);
            if (plan.fill() != null) {
                var keys = plan.fill().space().keys();
                requireSuccess(
                        phase("fill", plan.fill(), connections).untilCompleted(keys), "filling");
            }
            if (plan.length().warmup().isPositive()) {
                requireSuccess(
                        phase("warm-up", plan.workload(), connections)
                                .forAtMost(plan.length().warmup().toNanos(), Long.MAX_VALUE),
                        "warming up");
            }
            return phase("", plan.workload(), connections)
                    .forAtMost(plan.length().duration().toNanos(), plan.length().requests());
        } finally {
            progress.clear();
        }
    }

    private void logIn(Connections connections) {
        var login = target.login();
        if (login == null) {
            return;
        }
        try {
            connections.logIn(login, plan.load().timeout());
        } catch (StatusRuntimeException failure) {
            throw CommandLineFailure.failed(
                    "cannot log in at %s: %s".formatted(endpoints(), failure.getMessage()),
                    failure);
        }
    }

    private <Q, A> Phase<Q, A> phase(String name, Workload<Q, A> workload, Connections all) {
        return new Phase<>(name, workload, all);
    }

    private void requireSuccess(BenchResult result, String doing) {
        if (result.responses() == 0 && !result.failures().isEmpty()) {
            throw CommandLineFailure.unreachable(
                    "%s failed: no request to %s at %s succeeded (%s). Are the members running?"
                            .formatted(doing, target.name(), endpoints(), reasons(result)));
        }
    }

    private String endpoints() {
        return target.endpoints().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    private static String reasons(BenchResult result) {
        return result.failures().entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue().message())
                .collect(Collectors.joining("; "));
    }

    private final class Phase<Q, A> {
        private final String name;
        private final Workload<Q, A> workload;
        private final Connections connections;
        private final RequestStatistics meter = new RequestStatistics();
        private final Load load = plan.load();

        Phase(String name, Workload<Q, A> workload, Connections connections) {
            this.name = name;
            this.workload = workload;
            this.connections = connections;
        }

        BenchResult untilCompleted(long requests) throws InterruptedException {
            return forAtMost(Long.MAX_VALUE / 2, requests);
        }

        /// Throughput counts only responses received while the generator was sending. Requests
        /// still in flight after that count for latency and failures, so one stuck request does not
        /// stretch the elapsed time.
        BenchResult forAtMost(long nanosMax, long requestsMax) throws InterruptedException {
            var size = new ClosedLoop.Size(load.clients(), requestsMax);
            var loop = new ClosedLoop<>(workload, connections, meter, size);
            var cpuStart = SYSTEM.getProcessCpuTime();
            var start = System.nanoTime();
            loop.start();
            keepGoing(loop, start, nanosMax);
            loop.stop();
            meter.lap();
            var elapsed = System.nanoTime() - start;
            var cpu = SYSTEM.getProcessCpuTime() - cpuStart;
            var responsesInTime = meter.total().getTotalCount();
            drain(loop);
            meter.lap();
            return new BenchResult(
                    target.name(),
                    new BenchResult.Pace(responsesInTime, elapsed, cpu),
                    meter.total(),
                    meter.failures());
        }

        private void keepGoing(ClosedLoop<Q, A> loop, long start, long nanosMax)
                throws InterruptedException {
            var lapStart = start;
            while (!loop.awaitEnd(Math.min(LAP_NANOS, start + nanosMax - System.nanoTime()))) {
                var now = System.nanoTime();
                loop.cancelOverdue(load.timeout().toNanos());
                var lap = meter.lap();
                progress.show(target.name() + " " + name, now - start, now - lapStart, lap, meter);
                lapStart = now;
                if (now - start >= nanosMax) {
                    return;
                }
            }
        }

        private void drain(ClosedLoop<Q, A> loop) throws InterruptedException {
            while (!loop.awaitEnd(LAP_NANOS / 10)) {
                loop.cancelOverdue(load.timeout().toNanos());
            }
        }
    }

    /// Keeps a fixed number of requests in flight: each client sends its next request when the
    /// previous one completes. After a failure the client pauses, so that a broken target is not
    /// flooded.
    ///
    /// This is subject to coordinated omission: a target that stalls gets fewer requests, and the
    /// stall counts only once per client. To measure latency at a fixed request rate, use another
    /// tool.
    static final class ClosedLoop<Q, A> {
        static final long REST_MILLIS = 10;

        private final Workload<Q, A> workload;
        private final Connections connections;
        private final RequestStatistics meter;
        private final long requestsMax;
        private final AtomicLong tickets = new AtomicLong();
        private final List<Client> clients;
        private final CountDownLatch running;
        private volatile boolean stopping;

        ClosedLoop(
                Workload<Q, A> workload,
                Connections connections,
                RequestStatistics meter,
                Size size) {
            this.workload = workload;
            this.connections = connections;
            this.meter = meter;
            this.requestsMax = size.requestsMax;
            this.clients = IntStream.range(0, size.clients).mapToObj(Client::new).toList();
            this.running = new CountDownLatch(size.clients);
        }

        /// @param clients requests in flight
        /// @param requestsMax stop after this many requests
        record Size(int clients, long requestsMax) {}

        void start() {
            clients.forEach(Client::next);
        }

        /// Stops sending. Requests in flight may still complete.
        void stop() {
            stopping = true;
        }

        /// Waits until no request is in flight. Returns false if that takes too long.
        boolean awaitEnd(long nanosMax) throws InterruptedException {
            return running.await(Math.max(0, nanosMax), NANOSECONDS);
        }

        /// Cancels requests that have been in flight for longer than this. Call it regularly: a
        /// timer for each request would cost more than the request.
        void cancelOverdue(long timeoutNanos) {
            clients.forEach(client -> client.cancelOverdue(timeoutNanos));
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
                var ticket = stopping ? requestsMax : tickets.getAndIncrement();
                if (ticket >= requestsMax) {
                    running.countDown();
                    return;
                }
                var request = workload.request(ticket);
                var next =
                        connections
                                .connection(turn++)
                                .newCall(workload.method(), CallOptions.DEFAULT);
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
                    meter.succeeded(System.nanoTime() - sentNanos);
                    next();
                } else {
                    meter.failed(
                            isTimedOut
                                    ? Status.DEADLINE_EXCEEDED.withDescription("timed out")
                                    : status);
                    var _ = connections.loops().schedule(this::next, REST_MILLIS, MILLISECONDS);
                }
            }

            /// Reads the call before its send time, so at worst it cancels a finished call, which
            /// is a no-op.
            void cancelOverdue(long timeoutNanos) {
                var current = call;
                if (current != null && System.nanoTime() - sentNanos > timeoutNanos) {
                    isTimedOut = true;
                    current.cancel("timed out", null);
                }
            }
        }
    }

    /// Prints progress once per second: in place on a terminal, otherwise on a new line each time.
    static final class ProgressPrinter {
        private static final String START_OF_LINE = "\r\033[K";

        private final PrintWriter out;
        private final Style style;
        private boolean isLineOpen;

        enum Style {
            NONE,
            ONE_LINE,
            LINES
        }

        ProgressPrinter(PrintWriter out, Style style) {
            this.out = out;
            this.style = style;
        }

        void show(
                String what,
                long elapsedNanos,
                long lapNanos,
                Histogram lap,
                RequestStatistics meter) {
            if (style == Style.NONE) {
                return;
            }
            var failed = meter.failures().values().stream().mapToLong(Failed::times).sum();
            var line =
                    String.format(
                            Locale.ROOT,
                            "%s %3d s  %,9.0f/s  p50 %.2f ms  p99 %.2f ms%s",
                            what.strip(),
                            NANOSECONDS.toSeconds(elapsedNanos),
                            lap.getTotalCount() * 1e9 / lapNanos,
                            lap.getValueAtPercentile(50) / 1e6,
                            lap.getValueAtPercentile(99) / 1e6,
                            failed == 0 ? "" : "  failed %,d".formatted(failed));
            if (style == Style.ONE_LINE) {
                out.print(START_OF_LINE + line);
                isLineOpen = true;
            } else {
                out.println(line);
            }
            out.flush();
        }

        /// Clears the line for other output.
        void clear() {
            if (isLineOpen) {
                out.print(START_OF_LINE);
                out.flush();
                isLineOpen = false;
            }
        }
    }
}
