package io.balsa.examples.sharded;

import io.balsa.raft.model.GroupId;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Sends each request to the host that last served its shard, and tries the others if the shard has
/// moved or that host is down. Thread-safe.
final class Client implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BACKOFF = Duration.ofMillis(50);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Integer> ports;
    private final Map<GroupId, Integer> lastHosts = new ConcurrentHashMap<>();

    /// @param ports the HTTP ports of the hosts, which need not all be running
    Client(List<Integer> ports) {
        this.ports = ports;
    }

    /// A retry may apply the put twice.
    void put(String key, String value) throws IOException, InterruptedException {
        send(key, HttpRequest.newBuilder().PUT(BodyPublishers.ofString(value)));
    }

    Optional<String> read(String key) throws IOException, InterruptedException {
        return send(key, HttpRequest.newBuilder().GET());
    }

    private Optional<String> send(String key, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        var shard = ShardedStore.shardOf(key);
        var first = lastHosts.getOrDefault(shard, (int) shard.value());
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        var problem = "";
        for (var attempt = 1; System.nanoTime() - deadline < 0; attempt++) {
            var host = (first + attempt - 1) % ports.size();
            request.uri(URI.create("http://127.0.0.1:%d/keys/%s".formatted(ports.get(host), key)));
            try {
                var response = http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
                var status = response.statusCode();
                if (status == 200 || status == 404) {
                    lastHosts.put(shard, host);
                    return status == 200 ? Optional.of(response.body()) : Optional.empty();
                }
                problem = response.body().strip();
                if (status != HttpApi.MISDIRECTED && status != HttpApi.UNAVAILABLE) {
                    break;
                }
            } catch (IOException down) {
                problem = down.toString();
            }
            if (attempt % ports.size() == 0) {
                TimeUnit.MILLISECONDS.sleep(BACKOFF.toMillis());
            }
        }
        throw new IOException("no host has served %s: %s".formatted(key, problem));
    }

    @Override
    public void close() {
        http.close();
    }
}
