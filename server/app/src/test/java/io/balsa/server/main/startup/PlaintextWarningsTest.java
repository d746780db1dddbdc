package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.TestCertificates;
import io.balsa.server.main.config.ConfigReader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class PlaintextWarningsTest {
    private static final Map<String, String> EVERYWHERE =
            Map.of(
                    "http.listen_addr", "0.0.0.0:2379",
                    "node.listen_addr", "[::]:2380",
                    "node.advertise_addr", "127.0.0.1:2380");

    @TempDir private Path directory = Path.of("");

    /// Such a port also gives no right to join.
    @Test
    void warnsOfPeerTlsThatAdmitsAnyone() throws Exception {
        var config =
                ConfigReader.withoutFile(
                        Map.of(
                                "node.listen_addr", "192.0.2.1:2380",
                                "peer_tls.auto", "true"));

        assertThat(config.authenticatesPeers()).isFalse();
        assertThat(StartupWarnings.unauthenticatedPeers(config))
                .singleElement()
                .asString()
                .contains("anyone who can reach 192.0.2.1:2380");
    }

    @Test
    void warnsIfClientsWouldPassAsPeers() throws Exception {
        var files = new TestCertificates(directory);
        var settings = new HashMap<>(files.settings("tls", "clients"));
        settings.putAll(files.settings("peer_tls", "peers"));
        var others = new TestCertificates(Files.createDirectory(directory.resolve("others")));
        var secret = files.token("0123456789abcdef").toString();

        assertThat(StartupWarnings.clientsAsPeers(ConfigReader.withoutFile(settings)))
                .get()
                .asString()
                .contains("can impersonate a member", "peer_tls.allowed_common_names");
        for (var remedy :
                List.of(
                        others.settings("peer_tls", "peers"),
                        Map.of("peer_tls.allowed_common_names", "peers"),
                        Map.of("cluster.secret_file", secret))) {
            var changed = new HashMap<>(settings);
            changed.putAll(remedy);
            assertThat(StartupWarnings.clientsAsPeers(ConfigReader.withoutFile(changed))).isEmpty();
        }
    }

    @Test
    void doesNotWarnAboutLoopback() throws Exception {
        assertThat(warnings(Map.of())).isEmpty();
        assertThat(
                        warnings(
                                Map.of(
                                        "http.listen_addr",
                                        "[::1]:1",
                                        "node.listen_addr",
                                        "localhost:2")))
                .isEmpty();
    }

    @Test
    void warnsOfAnAdditionalHost() throws Exception {
        assertThat(
                        warnings(
                                Map.of(
                                        "http.listen_addr",
                                        "http://[::1]:2379, http://10.0.0.1:2379,unix://a")))
                .singleElement()
                .asString()
                .contains("10.0.0.1:2379");
    }

    @Test
    void warnsOfEachReachablePlaintextPort() throws Exception {
        assertThat(warnings(EVERYWHERE))
                .satisfiesExactly(
                        clients ->
                                assertThat(clients)
                                        .startsWith("PLAINTEXT: anyone who can reach 0.0.0.0:2379")
                                        .contains("tls.cert_file", "http.listen_addr"),
                        peers ->
                                assertThat(peers)
                                        .startsWith("PLAINTEXT: anyone who can reach [::]:2380")
                                        .contains("peer_tls.cert_file", "node.listen_addr"));
    }

    @Test
    void doesNotWarnWithTls() throws Exception {
        var files = new TestCertificates(directory);
        var settings = new HashMap<>(EVERYWHERE);
        settings.putAll(files.settings("tls", "clients"));
        settings.putAll(files.settings("peer_tls", "peers"));

        assertThat(warnings(settings)).isEmpty();
    }

    @Test
    void warnsOfALocalUrlThatNeedsNoCertificate() throws Exception {
        var settings = new HashMap<>(new TestCertificates(directory).settings("tls", "clients"));
        settings.put("http.listen_addr", "https://10.0.0.1:2379,http://127.0.0.1:2379");
        assertThat(warnings(settings)).isEmpty();

        settings.put("tls.client_cert_auth", "true");

        assertThat(warnings(settings))
                .singleElement()
                .asString()
                .contains("127.0.0.1:2379 needs no certificate");
    }

    @Test
    void warnsThatASharedSecretDoesNotEncrypt() throws Exception {
        var settings = new HashMap<>(EVERYWHERE);
        var secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef");
        settings.put("cluster.secret_file", secret.toString());

        assertThat(warnings(settings).getLast())
                .startsWith("PLAINTEXT: anyone on the network path between peers and [::]:2380")
                .contains("peer_tls.cert_file");
    }

    private static List<String> warnings(Map<String, String> settings) throws Exception {
        return StartupWarnings.plaintext(ConfigReader.withoutFile(settings));
    }
}
