package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.cli.CliRunner;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.startup.IntentReader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class EtcdCommandIT {
    private static final String THREE =
            "--initial-cluster=m3=http://10.0.0.3:2380,m1=http://10.0.0.1:2380,m2=http://b:2381";

    @TempDir private Path directory;

    private static EtcdSettings settings(String... arguments) {
        return EtcdSettings.of(EtcdFlags.of(List.of(arguments), Map.of()));
    }

    /// As kubeadm starts it.
    @Test
    void membersOfANewClusterAgreeOnTheirIds() throws Exception {
        var settings =
                settings(
                        "--name=m2",
                        "--data-dir=/tmp/nothing/here",
                        "--listen-client-urls=http://127.0.0.1:2379,http://10.0.0.2:2379",
                        "--advertise-client-urls=http://10.0.0.2:2379",
                        "--initial-advertise-peer-urls=http://b:2381",
                        "--listen-peer-urls=http://10.0.0.2:2381",
                        "--listen-metrics-urls=http://127.0.0.1:2381",
                        "--experimental-initial-corrupt-check=true",
                        "--snapshot-count=10000",
                        "-election-timeout",
                        "2000",
                        THREE);

        assertThat(EtcdSettingsTest.texts(settings))
                .containsEntry("node.name", "m2")
                .containsEntry("node.advertise_addr", "http://b:2381")
                .containsEntry("http.advertise_urls", "http://10.0.0.2:2379")
                .containsEntry("node.listen_addr", "http://10.0.0.2:2381")
                .containsEntry("http.listen_addr", "http://10.0.0.2:2379,http://127.0.0.1:2379")
                .containsEntry("raft.election_timeout_ms", "2000");
        assertThat(settings.notes())
                .anyMatch(note ->
                        note.startsWith("--experimental-initial-corrupt-check has no effect"));
        var config = ConfigReader.read(null, Overrides.of(EtcdSettingsTest.texts(settings)));
        var initial = IntentReader.asInitialMember(config);
        assertThat(initial.node().id().value()).isEqualTo(2);
        assertThat(initial.cluster().peers()).hasSize(2);
    }

    @Test
    void aConfigFileOverridesEnvironmentVariables() throws Exception {
        var variables = Map.of("ETCD_NAME", "a", "ETCD_AUTO_COMPACTION_RETENTION", "5m");
        var ofVariables = EtcdSettings.of(EtcdFlags.of(List.of("--max-txn-ops=9"), variables));
        assertThat(EtcdSettingsTest.texts(ofVariables))
                .containsEntry("node.data_dir", "a.etcd/member/balsa")
                .containsEntry("history.retention_secs", "300")
                .containsEntry("limits.txn_operations_max", "9");

        var file =
                Files.writeString(
                        directory.resolve("etcd.yml"),
                        """
                        name: b
                        log-outputs: [stderr]
                        listen-client-urls: https://localhost:2379
                        listen-peer-urls: https://localhost:2380
                        auto-compaction-mode: revision
                        auto-compaction-retention: "1000"
                        client-transport-security:
                          cert-file: /c.pem
                          client-cert-auth: true
                        peer-transport-security:
                          cert-file: /p.pem
                        """);
        var ofFile = EtcdSettings.of(EtcdFlags.of(List.of("--config-file=" + file), variables));
        assertThat(EtcdSettingsTest.texts(ofFile))
                .containsEntry("node.data_dir", "b.etcd/member/balsa")
                .containsEntry("history.retention_revisions", "1000")
                .containsEntry("tls.cert_file", "/c.pem")
                .containsEntry("tls.client_cert_auth", "true")
                .containsEntry("peer_tls.cert_file", "/p.pem")
                .doesNotContainKey("limits.txn_operations_max");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--discovery=x | --discovery: not supported",
                "--listen-client-urls=tcp://x:1 | expected http://host:port",
                "--initial-cluster-state=old | must be new or existing",
                "--name | needs a value",
                "serve | is not a flag",
            })
    void rejectsUnsupportedFlags(String arguments, String why) {
        assertThatThrownBy(() -> settings(arguments.split(" "))).hasMessageContaining(why);
    }

    @Test
    void servesClientsAndLogsEtcdsReadyLine() throws Exception {
        try (var member =
                ServeProcess.of(
                        "etcd",
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-client-urls=http://127.0.0.1:0")) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            member.await("ready to serve client requests");

            assertThat(CliRunner.run("put", "-e", client, "key", "value").exitCode()).isZero();
        }
    }

    /// On Linux, every address that begins with 127 is this machine's.
    @Test
    @EnabledOnOs(OS.LINUX)
    void listensAtEachGivenAddressAndAtNoOther() throws Exception {
        var port = FreePorts.one();
        var urls =
                "http://127.0.0.1:%d,http://127.0.0.2:%d,http://localhost:%d"
                        .formatted(port, port, port);
        try (var member =
                ServeProcess.of(
                        "etcd",
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-client-urls=" + urls)) {
            member.await("ready to serve client requests");

            assertThat(CliRunner.run("put", "-e", "127.0.0.1:" + port, "a", "b").exitCode())
                    .isZero();
            assertThat(CliRunner.run("get", "-e", "127.0.0.2:" + port, "a").out()).contains("b");
            assertThatThrownBy(() -> new Socket("127.0.0.3", port).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void encryptsWithASelfSignedCertificate() throws Exception {
        try (var member =
                ServeProcess.of(
                        "etcd",
                        "--auto-tls",
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-client-urls=https://127.0.0.1:0")) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            var trusted = directory.resolve("data/fixtures/client/cert.pem").toString();

            assertThat(CliRunner.run("put", "-e", client, "a", "b").exitCode()).isNotZero();
            assertThat(CliRunner.run("put", "-e", client, "--cacert", trusted, "a", "b").exitCode())
                    .isZero();
        }
    }
}
