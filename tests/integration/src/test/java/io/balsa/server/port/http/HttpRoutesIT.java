package io.balsa.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

/// What the routes need from a real port and a real data directory.
class HttpRoutesIT {
    @RegisterExtension final TestCluster members = new TestCluster();
    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void respondsToHeadWithoutABody() throws Exception {
        var server = members.alone();

        for (var target : List.of("/healthz", "/status")) {
            var head = http.send(server, "HEAD", target, "");

            assertThat(head.statusCode()).isEqualTo(200);
            assertThat(head.body()).isEmpty();
        }
    }

    /// As JSON, the largest request is a third larger.
    @Test
    void acceptsTheLargestRequestAsJsonButNotMuchMore() throws Exception {
        var server = members.alone();
        var most = 1_572_864;

        assertThat(http.post(server, "/v3/kv/put", put(most - 200))).startsWith("200 ");
        assertThat(http.post(server, "/v3/kv/put", put(most + 1))).startsWith("400 ");
        assertThat(http.post(server, "/v3/kv/put", put(2 * most))).startsWith("413 ");
        assertThat(http.post(server, "/kv/k", "v".repeat(2 * most))).startsWith("413 ");
    }

    private static String put(int valueBytes) {
        var value = Base64.getEncoder().encodeToString(new byte[valueBytes]);
        return "{'key':'YQ==','value':'%s'}".formatted(value);
    }

    @Test
    void isUnhealthyWhenItsDataDirectoryIsNotWritable() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        var server = members.start(settings);
        var directory = Path.of(settings.get("node.data_dir"));
        Files.createDirectory(directory.resolve("PROBE"));

        assertThat(awaitProblem(server, "/health"))
                .startsWith("503 {\"health\":\"false\",\"reason\":\"cannot write")
                .contains("\"status\":\"unhealthy\",\"node_id\":1");
        assertThat(awaitProblem(server, "/livez")).startsWith("503 [-]disk failed: cannot write");
        assertThat(http.get(server, "/livez?exclude=disk")).isEqualTo("200 ok\n");
    }

    /// A probe that is late reports no problem.
    private String awaitProblem(Server server, String path) throws Exception {
        var response = "";
        for (var attempt = 0; attempt < 100 && !response.contains("cannot write"); attempt++) {
            response = http.get(server, path);
        }
        return response;
    }

    @Test
    void isAliveWhileItsDiskIsFull() throws Exception {
        var full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "there is no /dev/full here");
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        var server = members.start(settings);
        var directory = Path.of(settings.get("node.data_dir"));
        Files.createSymbolicLink(directory.resolve("PROBE"), full);

        assertThat(http.get(server, "/livez")).startsWith("200 ");
    }
}
