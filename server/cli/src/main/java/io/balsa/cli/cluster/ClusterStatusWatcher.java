package io.balsa.cli.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.cluster.ClusterStatus.Report;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.client.Endpoint;
import io.balsa.client.admin.MemberStatus;

import tools.jackson.databind.node.ObjectNode;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Watches the status of all members concurrently, and reconnects after connection failures.
final class ClusterStatusWatcher {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final long PROGRESS_NANOS = MILLISECONDS.toNanos(250);
    private static final Executor LATER = CompletableFuture.delayedExecutor(1, SECONDS);

    private final CommandLineClient client;
    private final OutputOption output;

    /// The latest status of each member that is not shown yet, and the last one shown.
    private final Map<Endpoint, Report> pending = new LinkedHashMap<>();

    private final Map<Endpoint, Shown> shown = new HashMap<>();

    private record Shown(Report report, long nanos) {}

    ClusterStatusWatcher(CommandLineClient client, OutputOption output) {
        this.client = client;
        this.output = output;
    }

    /// Prints this many lines, or fewer if the output is closed.
    void show(long lines) throws InterruptedException {
        client.endpoints().forEach(this::follow);
        for (var left = lines; left > 0 && !output.isClosed(); left--) {
            var report = next();
            output.printLine(json(report).put("unix_ms", System.currentTimeMillis()), text(report));
        }
    }

    private void follow(Endpoint endpoint) {
        var watch =
                client.admin().watch(endpoint, status -> offer(new Report.Known(endpoint, status)));
        var _ =
                watch.end()
                        .exceptionally(thrown -> {
                            offer(
                                    new Report.Unreachable(
                                            endpoint, CommandLineClient.reason(endpoint, thrown)));
                            // This fails once the client is closed, and so ends the retries.
                            var _ = CompletableFuture.runAsync(() -> follow(endpoint), LATER);
                            return null;
                        });
    }

    private synchronized void offer(Report report) {
        var last = shown.get(report.endpoint());
        if (last != null && json(last.report()).equals(json(report))) {
            pending.remove(report.endpoint());
        } else {
            pending.put(report.endpoint(), report);
            notifyAll();
        }
    }

    /// The next status to show. Waits for one if necessary.
    private synchronized Report next() throws InterruptedException {
        while (true) {
            var now = System.nanoTime();
            for (var report : pending.values()) {
                if (isDue(report, now)) {
                    pending.remove(report.endpoint());
                    shown.put(report.endpoint(), new Shown(report, now));
                    return report;
                }
            }
            if (pending.isEmpty()) {
                wait();
            } else {
                MILLISECONDS.timedWait(this, 10);
            }
        }
    }

    private boolean isDue(Report report, long now) {
        var last = shown.get(report.endpoint());
        return last == null
                || now - last.nanos() >= PROGRESS_NANOS
                || !withoutProgress(last.report()).equals(withoutProgress(report));
    }

    private static ObjectNode withoutProgress(Report report) {
        return json(report).remove(List.of("commit_index", "applied_index"));
    }

    private static String text(Report report) {
        var time = LocalTime.now(ZoneId.systemDefault()).format(TIME);
        return switch (report) {
            case Report.Known(var endpoint, var status) ->
                    String.format(
                            Locale.ROOT,
                            "%s  %-21s  member %-3d %-12s  leader %-4s  term %-5d commit %-8d"
                                    + " applied %-8d voters %s%s",
                            time,
                            endpoint,
                            status.self().id(),
                            MembershipFormatter.role(status.role()),
                            status.hasLeader() ? status.leaderId() : "none",
                            status.term(),
                            status.commitIndex(),
                            status.appliedIndex(),
                            MembershipFormatter.list(
                                    MembershipFormatter.voters(status.membership())),
                            learners(status));
            case Report.Unreachable(var endpoint, var reason) ->
                    String.format(Locale.ROOT, "%s  %-21s  %s", time, endpoint, reason);
        };
    }

    private static String learners(MemberStatus status) {
        var learners = MembershipFormatter.learners(status.membership());
        return learners.isEmpty() ? "" : "  learners " + MembershipFormatter.list(learners);
    }

    private static ObjectNode json(Report report) {
        var json = report.json();
        if (report instanceof Report.Known(_, var status)) {
            MembershipFormatter.voters(status.membership()).forEach(json.putArray("voters")::add);
            MembershipFormatter.learners(status.membership())
                    .forEach(json.putArray("learners")::add);
        }
        return json;
    }
}
