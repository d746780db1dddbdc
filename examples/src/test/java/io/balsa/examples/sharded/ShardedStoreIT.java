package io.balsa.examples.sharded;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The steps of README.md, with the hosts in this process.
class ShardedStoreIT {
    private final List<Integer> peerPorts = FreePorts.choose(4);
    private final List<Integer> httpPorts = FreePorts.choose(4);
    private final Map<Integer, Host> hosts = new TreeMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Client client = new Client(httpPorts);
    private final AtomicBoolean isWriting = new AtomicBoolean(true);

    @TempDir private Path directory;

    private record Host(ShardedStore store, HttpApi api) {}

    private void start(int id) throws IOException {
        var known =
                IntStream.rangeClosed(1, Math.max(3, id))
                        .mapToObj(each -> each + "=127.0.0.1:" + peerPorts.get(each - 1))
                        .collect(Collectors.joining(","));
        var store = new ShardedStore(id, known, directory.resolve("host-" + id), 100);
        hosts.put(id, new Host(store, new HttpApi(store, httpPorts.get(id - 1))));
    }

    private void stop(int id) {
        var host = hosts.remove(id);
        if (host != null) {
            host.api().close();
            host.store().close();
        }
    }

    @AfterEach
    void stopAll() {
        List.copyOf(hosts.keySet()).forEach(this::stop);
        client.close();
        http.close();
    }

    private String request(int id, String method, String path, String body) throws Exception {
        var uri = URI.create("http://127.0.0.1:" + httpPorts.get(id - 1) + path);
        var request =
                HttpRequest.newBuilder(uri)
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().strip();
    }

    /// Returns the keys whose writes were acknowledged.
    private List<String> write(int writer) throws IOException, InterruptedException {
        var keys = new ArrayList<String>();
        while (isWriting.get() || keys.size() < ShardedStore.SHARDS) {
            var key = "writer-%d/%d".formatted(writer, keys.size());
            client.put(key, "value of " + key);
            keys.add(key);
        }
        return keys;
    }

    @Test
    @Timeout(120)
    void losesNoWriteWhileAHostIsAddedShardsMoveAndAHostStops() throws Exception {
        for (var id = 1; id <= 3; id++) {
            start(id);
        }
        assertThat(request(1, "GET", "/keys/colour", "")).startsWith("421");
        assertThat(request(1, "POST", "/init", "1,2,3")).isEqualTo("200 ok");

        assertThat(request(1, "PUT", "/keys/colour", "green")).isEqualTo("200 ok");
        assertThat(request(1, "DELETE", "/keys/colour", "")).isEqualTo("200 ok");
        assertThat(request(1, "GET", "/keys/colour", "")).startsWith("404");
        assertThat(request(1, "PUT", "/keys/a=b", "")).startsWith("400");

        var writers = new ArrayList<Future<List<String>>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 3).forEach(each -> writers.add(threads.submit(() -> write(each))));
            try {
                addAHostAndStopAnother();
            } finally {
                isWriting.set(false);
            }
        }

        start(1);
        stop(2);
        for (var writer : writers) {
            for (var key : writer.get()) {
                assertThat(client.read(key)).contains("value of " + key);
            }
        }
    }

    private void addAHostAndStopAnother() throws Exception {
        start(4);
        for (var id = 1; id <= 3; id++) {
            assertThat(request(id, "POST", "/hosts/4", "127.0.0.1:" + peerPorts.get(3)))
                    .isEqualTo("200 ok");
            assertThat(request(id, "POST", "/move", "4 shards to host 4")).isEqualTo("200 moved 4");
        }
        assertThat(request(4, "GET", "/status", "")).contains("groups=12,");
        assertThat(request(1, "POST", "/drain", "")).isEqualTo("200 ok");
        stop(1);
    }
}
