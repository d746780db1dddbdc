package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

class ServeIT {
    private static final String ANY = "127.0.0.1:0";

    @TempDir private Path directory;

    @Test
    void exitsWithZeroOnSigtermWhileItWaitsForItsCluster() throws Exception {
        var own = "--listen-addr=127.0.0.1:" + FreePorts.choose(1).getFirst();
        var clients = "--set=http.listen_addr=" + ANY;
        var data = "--data-dir=" + directory;
        try (var member =
                ServeProcess.of("serve", "--name=a", "--join=127.0.0.1:1", own, clients, data)) {
            member.await("waiting to join a cluster");
            member.sendSigterm();

            assertThat(member.exitCode()).isZero();
        }
    }

    /// Includes lines from libraries, such as the warning that the trace collector is unreachable.
    /// The certificates and the token are checked before logging is configured.
    @Test
    void logsOneJsonObjectOnEachLine() throws Exception {
        var authority = TestAuthority.named("ours");
        var trusted = authority.write(directory.resolve("ca.pem")).toString();
        var issued = authority.issue("member").write(directory, "member");
        var token = Files.writeString(directory.resolve("token"), "0123456789abcdef");
        try (var member =
                alone(
                        "a",
                        "--set=logging.format=json",
                        "--set=tracing.endpoint=http://127.0.0.1:1/v1/traces",
                        "--set=tls.cert_file=" + issued.certificate(),
                        "--set=tls.key_file=" + issued.key(),
                        "--set=tls.trusted_ca_file=" + trusted,
                        "--set=admin.token_file=" + token)) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            var put = CliRunner.run("put", "-e", client, "--cacert", trusted, "key", "value");
            assertThat(put.exitCode()).isZero();
            var lines = member.terminate();

            assertThat(member.exitCode()).isZero();
            for (var line : lines) {
                var object = OutputJson.parse(line);
                assertThat(Instant.parse(object.get("ts").asString())).isInThePast();
                assertThat(object.get("level").asString()).matches("debug|info|warn|error");
                assertThat(object.get("caller").asString()).contains(".");
                assertThat(object.get("msg").asString()).isNotEmpty();
            }
        }
    }

    /// Reading the configuration loads the libraries of these features, which create loggers.
    @Test
    void logsAndAuditsWithTheOptionalFeaturesOn() throws Exception {
        var key = Files.writeString(directory.resolve("jwt"), "0123456789abcdef".repeat(4));
        try (var member =
                alone(
                        "a",
                        "--set=logging.audit=changes",
                        "--set=auth.token=HS256",
                        "--set=auth.jwt_private_key_file=" + key,
                        "--set=backup.url=" + directory.resolve("backup"),
                        "--set=tracing.endpoint=http://127.0.0.1:1/v1/traces")) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            member.await("ready to serve");

            assertThat(CliRunner.run("put", "-e", client, "audited", "1").exitCode()).isZero();

            assertThat(member.terminate()).anyMatch(line -> line.matches(".* audit - .*audited.*"));
        }
    }

    /// The clusters stay separate: the leader continues, and the other member never gets a quorum.
    @Test
    void membersOfDifferentClustersRejectEachOther() throws Exception {
        try (var one = alone("a", "--node-id", "1")) {
            var up = one.await("clients at ([^ ,]+), peers at ([^ ,]+)");
            var port = FreePorts.one();
            try (var two =
                    serve(
                            "b",
                            "127.0.0.1:" + port,
                            "--node-id",
                            "2",
                            "--set",
                            "cluster.peers=1=" + up.group(2))) {
                var other = two.await("clients at ([^ ,]+)").group(1);
                two.await("does not belong to the cluster of");

                var client = up.group(1);
                assertThat(CliRunner.run("put", "-e", client, "key", "value").exitCode()).isZero();
                assertThat(CliRunner.run("get", "-e", client, "key").out()).contains("value");
                assertThat(CliRunner.run("status", "-e", other).exitCode())
                        .isEqualTo(ExitCode.UNAVAILABLE);
                assertThat(two.terminate()).noneMatch(line -> line.contains("follows member"));
                assertThat(one.terminate()).noneMatch(line -> line.contains("follows member"));
            }
        }
    }

    @Test
    void logsUnknownPeersAndIneffectiveKeys() throws Exception {
        var listen = "127.0.0.1:" + FreePorts.one();
        try (var first = serve("a", listen, "--set", "storage.flush_interval_ms=5")) {
            first.await("have no effect: storage.flush_interval_ms$");
            first.await("became leader");
            first.terminate();
        }
        try (var again =
                serve("a", listen, "--set", "cluster.peers=9=127.0.0.1:9", "--log-level", "warn")) {
            again.await("the configuration lists the members .*9=127.0.0.1:9.* is authoritative");
            assertThat(again.terminate()).noneMatch(line -> line.contains(" INFO "));
        }
    }

    @Test
    void reportsAllStartupErrorsAndExitsWithOne() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var file = Files.createFile(directory.resolve("file"));
            try (var member = serve("file", "127.0.0.1:" + taken.getLocalPort())) {
                assertThat(member.all())
                        .anyMatch(line -> line.contains("cannot use the data directory " + file))
                        .anyMatch(line -> line.contains("cannot listen for peers"));
                assertThat(member.exitCode()).isEqualTo(ExitCode.FAILED);
            }
        }
    }

    @Test
    void sighupReloadsAValidConfigurationAndNothingOfAnInvalidOne() throws Exception {
        var file = Files.writeString(directory.resolve("balsa.toml"), "");
        try (var member = alone("a", "--config", file.toString())) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            var valid = "limits.txn_operations_max = 3\ninternal.http_head_bytes_max = 1000\n";

            Files.writeString(file, valid + "logging.level = 'loud'");
            member.sendSighup();
            member.await("changed nothing: .*balsa.toml:3: logging.level must be one of");
            assertThat(CliRunner.run("put", "-e", client, "key", "value").exitCode()).isZero();
            assertThat(statusForLargeHeaders(client)).isEqualTo(200);

            Files.writeString(file, valid + "logging.audit = 'changes'\nraft.priority = 7");
            member.sendSighup();
            member.await("reloaded the configuration: .*limits.txn_operations_max: .+ -> 3");
            member.await("need a restart: raft.priority: 100 -> 7$");
            var txn = "txn -e " + client + " --delete a --delete b --delete c --delete d";
            assertThat(CliRunner.run(txn.split(" ")).exitCode()).isOne();
            member.await("audit.*too many operations");
            assertThat(statusForLargeHeaders(client)).isEqualTo(431);
        }
    }

    private static int statusForLargeHeaders(String client) throws Exception {
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var request = HttpRequest.newBuilder(URI.create("http://" + client + "/version"));
            request.header("padding", "x".repeat(2_000));
            return http.send(request.build(), BodyHandlers.discarding()).statusCode();
        }
    }

    private ServeProcess alone(String data, String... more) throws IOException {
        return serve(data, ANY, more);
    }

    private ServeProcess serve(String data, String listen, String... more) throws IOException {
        var options =
                new ArrayList<>(
                        List.of(
                                "--data-dir",
                                directory.resolve(data).toString(),
                                "--listen-addr",
                                listen,
                                "--set",
                                "http.listen_addr=" + ANY,
                                "--set",
                                "internal.check_contracts=true",
                                "--set",
                                "cluster.bootstrap=true"));
        options.addAll(List.of(more));
        return ServeProcess.start(options.toArray(String[]::new));
    }
}
