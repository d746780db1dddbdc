package io.balsa.scenarios.overload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.scenarios.BackgroundLoop;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberProcess;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/// Clients that alternately write and read a small value on one member, at up to 20 requests/s
/// each. They use plain sockets, because the JDK's client would retry a closed connection unseen.
final class HonestClients {
    private static final long PAUSE_MILLIS = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    private final int port;
    private final List<BackgroundLoop> clients = new ArrayList<>();
    private final List<Duration> latencies = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private volatile boolean isStopped;

    /// The results of an interval. A connection failure counts with the latency of a timeout.
    record Report(int requests, List<String> errors, Duration p50, Duration p99) {}

    HonestClients(Cluster cluster, MemberProcess member, int count) {
        port = member.clientPort();
        for (var i = 0; i < count; i++) {
            var path = "/kv/honest-" + i;
            clients.add(cluster.repeat(_ -> useConnection(path)));
        }
    }

    /// Returns the results since the last report.
    synchronized Report report() {
        Collections.sort(latencies);
        var report =
                new Report(latencies.size(), List.copyOf(errors), quantile(0.5), quantile(0.99));
        latencies.clear();
        errors.clear();
        return report;
    }

    /// Waits for the outstanding requests, and returns the results since the last report.
    Report stop() throws InterruptedException, ExecutionException {
        isStopped = true;
        for (var client : clients) {
            client.stop();
        }
        return report();
    }

    private void useConnection(String path) throws InterruptedException {
        if (isStopped) {
            MILLISECONDS.sleep(PAUSE_MILLIS);
            return;
        }
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            while (!isStopped) {
                send(socket, "POST " + path, "" + ThreadLocalRandom.current().nextInt());
                send(socket, "GET " + path, "");
            }
        } catch (IOException failure) {
            record(TIMEOUT, failure.toString());
            MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    private void send(Socket socket, String target, String body)
            throws IOException, InterruptedException {
        var request =
                "%s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(target, body.length(), body);
        var start = System.nanoTime();
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        var response = readResponse(socket);
        record(Duration.ofNanos(System.nanoTime() - start), response);
        MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    private static String readResponse(Socket socket) throws IOException {
        var header = new StringBuilder();
        while (header.indexOf("\r\n\r\n") < 0) {
            var next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("disconnected after '%s'".formatted(header));
            }
            header.append((char) next);
        }
        var length = CONTENT_LENGTH.matcher(header).results().findFirst().orElseThrow().group(1);
        var body = socket.getInputStream().readNBytes(Integer.parseInt(length));
        return header + new String(body, ISO_8859_1);
    }

    private synchronized void record(Duration latency, String outcome) {
        latencies.add(latency);
        if (!outcome.startsWith("HTTP/1.1 200")) {
            errors.add(outcome.replaceAll("\\s+", " "));
        }
    }

    private Duration quantile(double quantile) {
        return latencies.isEmpty()
                ? Duration.ZERO
                : latencies.get((int) (quantile * latencies.size()));
    }
}
