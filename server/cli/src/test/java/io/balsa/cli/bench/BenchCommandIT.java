package io.balsa.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.FakeEtcdServer;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

class BenchCommandIT {
    private FakeEtcdServer server;

    @BeforeEach
    void start() throws IOException {
        server = new FakeEtcdServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void sendsAndReportsTheGivenNumberOfRequests() throws Exception {
        var outcome = bench("put", "--requests", "500", "--clients", "8", "-o", "json");

        assertThat(outcome.exitCode()).isZero();
        assertThat(server.puts).hasValue(500);
        var json = OutputJson.parse(outcome.out());
        assertThat(json.get("operation").asString()).isEqualTo("put");
        assertThat(json.get("clients").asInt()).isEqualTo(8);
        assertThat(json.get("requests").asLong()).isEqualTo(500);
        assertThat(json.get("throughput_per_second").asDouble()).isPositive();
        assertThat(json.get("failures").isEmpty()).isTrue();
        assertThat(json.get("latency_ms").propertyNames())
                .containsExactly("p50", "p90", "p99", "p99.9", "max", "mean");
    }

    @Test
    void usesTlsWhenGivenACa(@TempDir Path directory) throws Exception {
        var authority = TestAuthority.named("ours");
        var trusted = authority.write(directory.resolve("ca.pem")).toString();
        var issued = authority.issue("server").write(directory, "server");
        try (var secured =
                new FakeEtcdServer(builder ->
                        builder.useTransportSecurity(
                                issued.certificate().toFile(), issued.key().toFile()))) {
            var right = benchAt(secured, "--cacert", trusted);
            var wrong = benchAt(secured);

            assertThat(right.exitCode()).isZero();
            assertThat(secured.puts).hasValue(20);
            assertThat(wrong.exitCode()).isEqualTo(1);
            assertThat(wrong.out()).contains("UNAVAILABLE");
        }
    }

    private static CliRunner.Outcome benchAt(FakeEtcdServer server, String... options) {
        var arguments = new ArrayList<>(List.of("bench", "put", "-e", server.endpoint()));
        arguments.addAll(List.of("--warmup", "0s", "--requests", "20", "--clients", "2"));
        arguments.addAll(List.of(options));
        return CliRunner.run(arguments.toArray(String[]::new));
    }

    @Test
    void countsFailuresByStatusAndContinues() throws Exception {
        server.failEvery = 10;

        var outcome = bench("put", "--requests", "200", "--clients", "4", "-o", "json");

        assertThat(outcome.exitCode()).isZero();
        var json = OutputJson.parse(outcome.out());
        assertThat(json.get("requests").asLong()).isEqualTo(180);
        assertThat(json.get("failures").get("UNAVAILABLE").asLong()).isEqualTo(20);
    }

    @Test
    void reportsTheFirstMessageOfEachStatus() {
        server.failEvery = 2;

        var outcome = bench("put", "--requests", "10", "--clients", "1");

        assertThat(outcome.out()).contains("5: 5 × UNAVAILABLE (etcdserver: no leader)");
    }

    @Test
    void writesEveryKeyBeforeItReadsThem() {
        var outcome = bench("get", "--requests", "50", "--keys", "30", "--clients", "4");

        assertThat(outcome.exitCode()).isZero();
        assertThat(server.puts).hasValue(30);
        assertThat(server.size()).isEqualTo(30);
        assertThat(server.ranges).hasValue(50);
    }

    @Test
    void countsAStuckRequestAsFailed() throws Exception {
        server.hold();

        var outcome =
                bench(
                        "put",
                        "--requests",
                        "2",
                        "--clients",
                        "2",
                        "--timeout",
                        "100ms",
                        "-o",
                        "json");

        assertThat(outcome.exitCode()).isEqualTo(1);
        var failures = OutputJson.parse(outcome.out()).get("failures");
        assertThat(failures.get("DEADLINE_EXCEEDED").asLong()).isEqualTo(2);
    }

    @Test
    void reportsAnUnreachableTarget() {
        server.close();

        var outcome = CliRunner.run("bench", "put", "-e", server.endpoint(), "--warmup", "50ms");

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.err())
                .contains(server.endpoint(), "UNAVAILABLE", "Are the members running?");
    }

    @Test
    void keepsExactlyAsManyRequestsInFlightAsThereAreClients() throws Exception {
        server.hold();
        var outcome =
                CompletableFuture.supplyAsync(
                        () ->
                                bench(
                                        "put",
                                        "-n",
                                        "100",
                                        "-c",
                                        "7",
                                        "--connections",
                                        "3",
                                        "--timeout",
                                        "60s"),
                        Thread::startVirtualThread);
        TestCluster.await(() -> server.inFlight.get() == 7);
        server.release();

        assertThat(outcome.join().exitCode()).isZero();
        assertThat(outcome.join().out()).contains("(100 requests in ");
        assertThat(server.inFlightMax).hasValue(7);
        assertThat(server.puts).hasValue(100);
    }

    @Test
    void sendsNothingMoreAfterItsDuration() {
        server.hold();

        bench("put", "-c", "4", "--duration", "1ms", "--timeout", "10s");

        assertThat(server.puts).hasValue(4);
    }

    private CliRunner.Outcome bench(String operation, String... options) {
        var arguments = new ArrayList<String>();
        arguments.addAll(List.of("bench", operation, "-e", server.endpoint(), "--warmup", "0s"));
        arguments.addAll(List.of(options));
        return CliRunner.run(arguments.toArray(String[]::new));
    }
}
