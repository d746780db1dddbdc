package io.balsa.cli.bench;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.OperatingSystemMXBean;

import io.balsa.cli.bench.BenchPlan.Load;
import io.balsa.cli.terminal.CommandLineFailure;
import io.grpc.StatusRuntimeException;

import java.lang.management.ManagementFactory;
import java.util.stream.Collectors;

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
}
