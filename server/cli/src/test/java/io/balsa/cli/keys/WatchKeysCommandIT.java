package io.balsa.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.ClientOptions;
import io.balsa.client.KeyRange;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.grpc.netty.NettyChannelBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class WatchKeysCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void showsTheChangesOfKeysFromARevisionOn() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        write(endpoint);

        var simple = watch(endpoint, "a/", "--prefix", "--revision", "2", "--changes", "3");
        assertThat(simple.err()).isEmpty();
        assertThat(simple.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(simple.out()).isEqualTo("put\ta/1\tx\nput\ta/1\ty\ndelete\ta/1\n");

        var last =
                watch(endpoint, "a/1", "--revision", "5", "--changes", "1", "--previous", "-ojson");
        assertThat(last.out())
                .isEqualToIgnoringWhitespace(
                        """
                        {"revision":5,"type":"delete","key":"a/1","previous":{"key":"a/1",
                        "value":"y","version":2,"create_revision":2,"mod_revision":4}}
                        """);
    }

    @Test
    void showsTheCurrentKeysAndThenEveryChange() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        write(endpoint);
        var out = new StringWriter();
        var watch =
                CompletableFuture.supplyAsync(
                        () ->
                                CliRunner.runInto(
                                        out,
                                        "watch",
                                        "",
                                        "--prefix",
                                        "--current",
                                        "--changes",
                                        "2",
                                        "--timeout",
                                        "60s",
                                        "-e",
                                        endpoint),
                        Thread::startVirtualThread);
        TestCluster.await(() -> out.toString().equals("put\tb\tx\n"));
        try (var client = withLongTimeouts(endpoint)) {
            client.keys().put("a/1", "z");
        }

        assertThat(watch.get(60, TimeUnit.SECONDS)).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).isEqualTo("put\tb\tx\nput\ta/1\tz\n");
        assertThat(watch(endpoint, "b", "--current", "--revision", "2").exitCode())
                .isEqualTo(ExitCode.USAGE);
    }

    private static void write(String endpoint) {
        try (var client = withLongTimeouts(endpoint)) {
            client.keys().put("a/1", "x");
            client.keys().put("b", "x");
            client.keys().put("a/1", "y");
            client.keys().delete(KeyRange.of(Bytes.of("a/1")));
        }
    }

    private static CliRunner.Outcome watch(String endpoint, String... arguments) {
        var command = new ArrayList<>(List.of("watch", "--timeout", "60s", "-e", endpoint));
        command.addAll(List.of(arguments));
        return CliRunner.run(command.toArray(String[]::new));
    }

    @Test
    void failsOnACompactedRevision() throws Exception {
        var server = cluster.alone();
        var endpoint = TestCluster.endpoint(server);
        try (var client = withLongTimeouts(endpoint)) {
            client.keys().put("a", "x");
            client.keys().put("a", "y");
        }
        var channel =
                NettyChannelBuilder.forAddress(server.clientAddress().socketAddress())
                        .usePlaintext()
                        .build();
        var _ =
                KVGrpc.newBlockingStub(channel)
                        .compact(CompactionRequest.newBuilder().setRevision(3).build());
        channel.shutdownNow().awaitTermination(60, TimeUnit.SECONDS);

        var outcome = watch(endpoint, "a", "--revision", "2");
        assertThat(outcome.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(outcome.err()).contains("changes before revision 3 have been compacted");
    }

    @Test
    void resumesWhenItsMemberIsLost() throws Exception {
        var servers = cluster.three();
        var endpoints = TestCluster.endpoints(servers);
        try (var client = withLongTimeouts(endpoints.split(","))) {
            client.keys().put("a", "1");
            var out = new StringWriter();
            var watch =
                    CompletableFuture.supplyAsync(
                            () ->
                                    CliRunner.runInto(
                                            out,
                                            "watch",
                                            "a",
                                            "--revision",
                                            "2",
                                            "--changes",
                                            "3",
                                            "-e",
                                            endpoints),
                            Thread::startVirtualThread);
            client.keys().put("a", "2");
            TestCluster.await(() -> out.toString().contains("put\ta\t2\n"));
            servers.getFirst().close();
            client.keys().put("a", "3");

            assertThat(watch.get(60, TimeUnit.SECONDS)).isEqualTo(ExitCode.OK);
            assertThat(out.toString()).isEqualTo("put\ta\t1\nput\ta\t2\nput\ta\t3\n");
        }
    }

    /// A client with timeouts long enough for a busy machine.
    private static BalsaClient withLongTimeouts(String... endpoints) {
        return BalsaClient.of(
                ClientOptions.of(endpoints)
                        .withTimeout(Duration.ofMinutes(1))
                        .withAttemptTimeout(Duration.ofSeconds(20)));
    }
}
