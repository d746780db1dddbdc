package io.balsa.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.FileDisk;
import io.balsa.cli.demo.DemoMember.MemberProcess;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.admin.AsyncAdmin;
import io.balsa.client.admin.MemberStatus.Role;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;

/// A cluster that runs until it is stopped.
final class Demo {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 250;
    private static final long START_NANOS_MAX = MINUTES.toNanos(2);
    private static final long STOP_NANOS_MAX = SECONDS.toNanos(10);

    /// Ctrl-C also reaches the member processes, and they may exit first.
    private static final long SIGNAL_MILLIS_MAX = 500;

    private static final long RESTART_MILLIS = 2_000;

    private final List<DemoMember> members;
    private final DemoPrinter printer;
    private final Options settings;
    private final Map<Integer, MemberProcess> processes = new ConcurrentHashMap<>();
    private final StatusChanges statusChanges = new StatusChanges();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final LinkedBlockingQueue<MemberProcess> ended = new LinkedBlockingQueue<>();
    private volatile boolean isReady;
    private volatile boolean hasFailed;

    /// @param restarts whether to restart members that have died
    /// @param options the options that commands need to reach the members, with a leading space
    /// @param security null for plaintext without authentication
    record Options(boolean restarts, String options, @Nullable DemoSecurity security) {}

    Demo(List<DemoMember> members, DemoPrinter printer, Options settings) {
        this.members = members;
        this.printer = printer;
        this.settings = settings;
    }

    /// Returns only if the demo fails. Otherwise Ctrl-C ends the process.
    ///
    /// @param temporary the directory to delete on exit
    /// @throws CommandLineFailure if the members do not start
    int run(@Nullable Path temporary) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(temporary), "ending"));
        var security = settings.security;
        var options =
                ClientOptions.of(members.stream().map(DemoMember::client).toList())
                        .withTimeout(TIMEOUT);
        try (var client =
                BalsaClient.of(
                        security == null ? options : options.withSecurity(security.connection()))) {
            for (var member : members) {
                Files.createDirectories(member.directory());
                var tls = security == null ? "" : security.configurationText(member);
                Files.writeString(
                        member.configuration(), member.configurationText(members) + tls, UTF_8);
                start(member);
            }
            Thread.ofVirtual().start(this::restartOnEnter);
            watch(client.asyncAdmin());
        } finally {
            hasFailed = true;
        }
        return ExitCode.FAILED;
    }

    private void start(DemoMember member) throws IOException {
        var process = MemberProcess.start(member, printer);
        processes.put(member.id(), process);
        var _ = process.end().thenRun(() -> ended.add(process));
    }

    private void watch(AsyncAdmin admin) throws IOException, InterruptedException {
        var start = System.nanoTime();
        while (!stopping.await(POLL_MILLIS, MILLISECONDS)) {
            for (var process = ended.poll(); process != null; process = ended.poll()) {
                onEnd(process);
            }
            var reports = new TreeMap<Integer, Report>();
            var pending = members.stream().map(member -> Report.of(admin, member)).toList();
            var polled = pending.stream().map(CompletableFuture::join).toList();
            members.forEach(member -> reports.put(member.id(), polled.get(member.id() - 1)));
            statusChanges.since(reports).forEach(printer::announce);
            explainOnce(polled);
            if (!isReady && System.nanoTime() - start > START_NANOS_MAX) {
                throw CommandLineFailure.failed(
                        "the members did not elect a leader within two minutes");
            }
        }
        new CountDownLatch(1).await(); // The shutdown hook halts the process.
    }

    private void explainOnce(List<Report> polled) {
        var isComplete = polled.stream().allMatch(report -> report.failure == null);
        if (isReady || !statusChanges.isLed() || !isComplete) {
            return;
        }
        isReady = true;
        var security = settings.security;
        if (security != null) {
            security.enableAuthentication(members.getFirst());
            printer.explain(security.instructions(members.getFirst(), settings.options));
            return;
        }
        var leader = processes.get(requireNonNull(statusChanges.leadership).member);
        printer.explain(instructions(requireNonNull(leader)));
    }

    /// Commands for a newcomer to try in another terminal.
    ///
    /// @param leader the process to kill for a demonstration
    private String instructions(MemberProcess leader) {
        var first = members.getFirst().client();
        var last = members.getLast().client();
        var all = members.stream().map(m -> m.client().toString()).collect(Collectors.joining(","));
        return """

        Try in another terminal:

          ./balsa put greeting hello%1$s
          ./balsa get greeting%1$s
          ./balsa status%1$s
          ./balsa bench put --duration 5s%1$s

          curl -X POST --data world http://%2$s/kv/planet
          curl http://%3$s/kv/planet           # the value is in Base64
          curl http://%2$s/state

          etcdctl --endpoints %4$s put fruit balsa
          etcdctl --endpoints %4$s get --prefix ""

          kill -9 %5$-12d   # the leader, member %6$d: another one takes over
          kill -STOP %5$-9d   # or pause it, and resume it with kill -CONT %5$d

        Ctrl-C stops all members.
        """
                .formatted(settings.options, first, last, all, leader.pid(), leader.member().id());
    }

    private void onEnd(MemberProcess process) throws IOException, InterruptedException {
        if (stopping.await(SIGNAL_MILLIS_MAX, MILLISECONDS)) {
            return;
        }
        var member = process.member();
        printer.announce(
                "member %d (process %d) has exited: %s"
                        .formatted(member.id(), process.pid(), describeExit(process)));
        if (!isReady) {
            throw CommandLineFailure.failed("member %d did not start".formatted(member.id()));
        }
        if (!settings.restarts) {
            printer.announce("press Enter to restart it");
        } else if (!stopping.await(RESTART_MILLIS, MILLISECONDS)) {
            restart(member);
        }
    }

    private static String describeExit(MemberProcess process) {
        var code = process.end().join();
        return switch (code) {
            case 137 -> "killed (SIGKILL)";
            case ExitCode.OK -> "stopped";
            default -> "exit code %d".formatted(code);
        };
    }

    private void restartOnEnter() {
        try {
            for (var read = System.in.read(); read >= 0; read = System.in.read()) {
                if (read == '\n' && isReady) {
                    for (var member : members) {
                        restart(member);
                    }
                }
            }
        } catch (IOException failure) {
            printer.announce("cannot restart it: " + failure.getMessage());
        }
    }

    /// Enter and `--restart` may restart a member at the same time.
    private synchronized void restart(DemoMember member) throws IOException {
        var process = processes.get(member.id());
        if (stopping.getCount() > 0 && process != null && !process.isAlive()) {
            start(member);
            printer.announce("member %d is restarting".formatted(member.id()));
        }
    }

    private void end(@Nullable Path temporary) {
        stopping.countDown();
        printer.announce("stopping");
        processes.values().forEach(MemberProcess::stop);
        processes.values().forEach(process -> process.awaitEnd(STOP_NANOS_MAX));
        try {
            if (temporary != null) {
                FileDisk.deleteDirectory(temporary);
            }
        } catch (IOException failure) {
            printer.announce("cannot delete the data: " + failure);
        }
        printer.announce("stopped");
        if (!hasFailed) {
            Runtime.getRuntime().halt(ExitCode.OK); // Ctrl-C is the normal way to stop the demo.
        }
    }

    /// What a member has said of itself.
    ///
    /// @param failure why it has said nothing; null if it has responded
    record Report(@Nullable String failure, boolean isLeader, long term) {
        static CompletableFuture<Report> of(AsyncAdmin admin, DemoMember member) {
            return admin.status(member.client())
                    .handle((status, failure) ->
                            failure == null
                                    ? new Report(null, status.role() == Role.LEADER, status.term())
                                    : new Report(
                                            CommandLineClient.reason(member.client(), failure),
                                            false,
                                            0));
        }
    }

    /// Compares the members' status with the previous poll, and describes the changes.
    static final class StatusChanges {
        private final Map<Integer, Boolean> reachable = new TreeMap<>();
        private @Nullable Leadership leadership;
        private boolean isLed;

        /// The leader of a term.
        private record Leadership(int member, long term) {}

        /// @param reports the status by member
        List<String> since(Map<Integer, Report> reports) {
            var messages = new ArrayList<String>();
            reports.forEach((id, report) -> compareReachability(id, report, messages));
            compareLeaders(reports, messages);
            return messages;
        }

        /// Whether the latest poll found a leader.
        boolean isLed() {
            return isLed;
        }

        private void compareReachability(int id, Report report, List<String> messages) {
            var isReachable = report.failure == null;
            var before = reachable.get(id);
            if (before == null && !isReachable) {
                return; // Not up yet.
            }
            reachable.put(id, isReachable);
            if (before != null && before != isReachable) {
                messages.add(
                        !isReachable
                                ? "member %d is unreachable: %s".formatted(id, report.failure)
                                : "member %d is reachable again".formatted(id));
            }
        }

        private void compareLeaders(Map<Integer, Report> reports, List<String> messages) {
            var now = leadership(reports);
            if (now != null && !now.equals(leadership)) {
                messages.add("member %d is the leader in term %d".formatted(now.member, now.term));
                leadership = now;
            } else if (now != null && !isLed) {
                messages.add(
                        "member %d is still the leader in term %d".formatted(now.member, now.term));
            } else if (now == null && isLed) {
                messages.add("there is no leader");
            }
            isLed = now != null;
        }

        /// A leader of an earlier term does not know yet that it was replaced.
        private static @Nullable Leadership leadership(Map<Integer, Report> reports) {
            return reports.entrySet().stream()
                    .filter(each -> each.getValue().isLeader)
                    .map(each -> new Leadership(each.getKey(), each.getValue().term))
                    .max(Comparator.comparingLong(Leadership::term))
                    .orElse(null);
        }
    }

    /// Prints whole lines with the name of their source.
    static final class DemoPrinter {
        private static final int[] COLOURS = {36, 33, 35, 32, 34};
        private static final String BOLD = "\033[1m";
        private static final String PLAIN = "\033[0m";

        private final OutputOption output;
        private final boolean isColoured;

        DemoPrinter(OutputOption output, boolean isColoured) {
            this.output = output;
            this.isColoured = isColoured;
        }

        /// A line that a member printed.
        synchronized void member(int id, String line) {
            var name = "member %d | ".formatted(id);
            output.printLine(
                    json(line).put("member", id),
                    isColoured
                            ? "\033[%dm%s%s%s"
                                    .formatted(
                                            COLOURS[(id - 1) % COLOURS.length], name, PLAIN, line)
                            : name + line);
        }

        /// A message of the demo itself.
        synchronized void announce(String sentence) {
            output.printLine(
                    json(sentence),
                    isColoured ? "%s==> %s%s".formatted(BOLD, sentence, PLAIN) : "==> " + sentence);
        }

        /// Several lines of explanation.
        synchronized void explain(String text) {
            output.printLine(json(text), text);
        }

        private static ObjectNode json(String message) {
            return OutputJson.object().put("message", message);
        }
    }
}
