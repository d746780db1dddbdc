package io.balsa.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What the console costs: see `benchmarks/run console`, which starts a member for it.
final class ConsoleMeasurement {
    private static final int ROUNDS = 15;
    private static final int MAX_ROUNDS = 30;

    /// Measures a warm member, as users would see it.
    private static final int WARM_UP_ROUNDS = 25;

    /// The overview polls the member list and health at this interval.
    private static final int CPU_SECONDS = 15;

    private static final int KEYS_AT_ONCE = 1_000;

    /// When the health summary was painted, in milliseconds since navigation.
    private static final String PAINTED =
            """
            await new Promise(done => new PerformanceObserver(list =>
                done(Math.round(list.getEntries()[0].renderTime)))
                .observe({type: 'element', buffered: true}))
            """;

    private final URI member;
    private final BrowserPage page;

    private ConsoleMeasurement(URI member, BrowserPage page) {
        this.member = member;
        this.page = page;
    }

    /// Measures the console against a single-member cluster.
    ///
    /// @param arguments the member's address, its process id, and the number of keys to search
    public static void main(String[] arguments) throws Exception {
        var member = URI.create(arguments[0]);
        var process = ProcessHandle.of(Long.parseLong(arguments[1])).orElseThrow();
        try (var chromium = Chromium.start().orElseThrow()) {
            var page = chromium.open(member.resolve("/console/"));
            page.awaitText("The cluster is healthy");
            var measurement = new ConsoleMeasurement(member, page);
            measurement.warmUp();
            measurement.paint("first visit", true);
            measurement.paint("later visits", false);
            measurement.cpu(process);
            measurement.search(Integer.parseInt(arguments[2]));
        }
    }

    private void warmUp() throws Exception {
        for (var round = 0; round < WARM_UP_ROUNDS; round++) {
            leave();
            page.clearCache();
            page.go(member.resolve("/console/"));
            page.evaluate(PAINTED);
        }
    }

    /// Discards rounds with CPU steal time.
    private void paint(String name, boolean isFirst) throws Exception {
        var times = new ArrayList<Integer>();
        for (var round = 0; round < MAX_ROUNDS && times.size() < ROUNDS; round++) {
            leave();
            if (isFirst) {
                page.clearCache();
            }
            var stolen = stolen();
            page.go(member.resolve("/console/"));
            var time = page.evaluate(PAINTED).asInt();
            if (stolen() == stolen) {
                times.add(time);
            }
        }
        Collections.sort(times);
        System.out.println(
                times.isEmpty()
                        ? "health is shown, %s: the host was too busy to tell".formatted(name)
                        : "health is shown, %s: %d ms (%d to %d, %d rounds)"
                                .formatted(
                                        name,
                                        times.get(times.size() / 2),
                                        times.getFirst(),
                                        times.getLast(),
                                        times.size()));
    }

    private static long stolen() throws IOException {
        try (var lines = Files.lines(Path.of("/proc/stat"))) {
            return Long.parseLong(lines.findFirst().orElseThrow().split(" +", -1)[8]);
        }
    }

    private void leave() throws Exception {
        page.go(member.resolve("/health"));
        page.awaitText("status");
    }

    /// Alternates between open and closed, because the JVM uses less CPU as it warms up.
    private void cpu(ProcessHandle process) throws Exception {
        page.go(member.resolve("/console/"));
        pause(CPU_SECONDS);
        var open = 0.0;
        var closed = 0.0;
        for (var isOpen : new boolean[] {true, false, false, true}) {
            leave();
            if (isOpen) {
                page.go(member.resolve("/console/"));
            }
            pause(2); // Loading the page is not part of it.
            var used = used(process) / 2;
            open += isOpen ? used : 0;
            closed += isOpen ? 0 : used;
        }
        System.out.println(
                "member CPU: %.2f %% of a core with an open overview, %.2f %% without"
                        .formatted(open, closed));
    }

    /// Percent of a core.
    private static double used(ProcessHandle process) {
        var before = process.info().totalCpuDuration().orElseThrow();
        pause(CPU_SECONDS);
        var used = process.info().totalCpuDuration().orElseThrow().minus(before);
        return 100.0 * used.toMillis() / Duration.ofSeconds(CPU_SECONDS).toMillis();
    }

    private static void pause(int seconds) {
        var end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private void search(int keys) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            for (var first = 0; first < keys; first += KEYS_AT_ONCE) {
                var request = HttpRequest.newBuilder(member.resolve("/v3/kv/txn"));
                var body = BodyPublishers.ofString(puts(first));
                http.send(request.POST(body).build(), BodyHandlers.discarding());
            }
        }
        for (var where : new String[] {"", "&values=1"}) {
            leave();
            var start = System.nanoTime();
            page.go(member.resolve("/console/#/keys?find=no-such-text" + where));
            page.awaitText("0 keys found.");
            page.await("!text().includes('Scanned')");
            System.out.println(
                    "a search in %,d keys%s: %d ms"
                            .formatted(
                                    keys,
                                    where.isEmpty() ? "" : " and their values",
                                    Duration.ofNanos(System.nanoTime() - start).toMillis()));
        }
    }

    private static String puts(int first) {
        return IntStream.range(first, first + KEYS_AT_ONCE)
                .mapToObj(i -> base64("prefix-%d/key-%d".formatted(i % 1000, i)))
                .map(key ->
                        "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                                .formatted(key, base64("a value of some length ".repeat(4))))
                .collect(Collectors.joining(",", "{\"success\":[", "]}"));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
