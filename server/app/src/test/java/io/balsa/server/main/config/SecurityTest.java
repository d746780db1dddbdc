package io.balsa.server.main.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.server.TestCertificates;
import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;
import io.balsa.tls.TlsFiles;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

class SecurityTest {
    @TempDir private Path directory = Path.of("");

    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void writeFiles() throws IOException {
        var files = new TestCertificates(directory);
        settings.putAll(files.settings("tls", "clients"));
        settings.putAll(files.settings("peer_tls", "peers"));
        settings.put("tls.client_cert_auth", "true");
        settings.put("admin.token_file", files.token("0123456789abcdef").toString());
        settings.put("admin.client_cert_auth", "true");
        var secret = Files.writeString(directory.resolve("secret"), "fedcba9876543210");
        settings.put("cluster.secret_file", secret.toString());
    }

    @Test
    void readsEveryKey() throws Exception {
        var security = ConfigReader.withoutFile(settings).security();

        assertThat(security.clients())
                .satisfies(tls -> {
                    assertThat(tls.demandsCertificate()).isTrue();
                    assertThat(tls.files().authorities()).isEqualTo(directory.resolve("ca.pem"));
                });
        var own =
                new TlsFiles.CertificateAndKey(
                        directory.resolve("peers.pem"), directory.resolve("peers-key.pem"));
        assertThat(security.peers())
                .isEqualTo(new TlsFiles(own, directory.resolve("ca.pem")).asPeer());
        assertThat(security.adminToken()).isEqualTo(new TokenFile(directory.resolve("token")));
        assertThat(ConfigReader.withoutFile(settings).member().access().adminCertificates())
                .isTrue();
        assertThat(security.secret()).isNotNull();
        assertThat(security.toString()).doesNotContain("0123456789abcdef", "fedcba9876543210");
    }

    @Test
    void isPlaintextAndOpenByDefault() throws Exception {
        var security = ConfigReader.withoutFile(Map.of()).security();

        assertThat(security.clients()).isNull();
        assertThat(security.peers()).isNull();
        assertThat(security.secret()).isNull();
        assertThat(security.adminToken()).isNull();
        assertThat(ConfigReader.withoutFile(Map.of()).member().access().adminCertificates())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tls.key_file         | tls.cert_file and tls.key_file must be set together",
                "peer_tls.cert_file   | peer_tls.cert_file and"
                        + " peer_tls.key_file must be set together",
                "peer_tls.trusted_ca_file | peer_tls.trusted_ca_file is missing: peers use",
                "tls.trusted_ca_file  | tls.client_cert_auth needs tls.cert_file, tls.key_file and"
                        + " tls.trusted_ca_file",
                "tls.trusted_ca_file  | admin.client_cert_auth needs tls.cert_file",
            })
    void reportsIncompleteTlsSettings(String key, String words) {
        settings.remove(key);

        expect(words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tls.versions | 1.1 | must be one of 1.2, 1.3",
                "tls.cipher_suites | TLS_RSA_WITH_AES_128_CBC_SHA | with forward secrecy",
                "tls.auto | true | tls.auto has no effect with tls.cert_file",
                "peer_tls.verify | none | peer_tls.trusted_ca_file has no effect",
                "peer_tls.allowed_common_names | other | other members would reject",
            })
    void reportsContradictoryTlsSettings(String key, String value, String words) {
        settings.put(key, value);

        expect(words);
    }

    @Test
    void rejectsARestrictionForCertificatesThatAreNotRequested() {
        settings.remove("tls.client_cert_auth");
        settings.remove("admin.client_cert_auth");
        settings.put("tls.allowed_hosts", "one.example");

        expect("tls.allowed_hosts has no effect without tls.client_cert_auth");
    }

    @Test
    void rejectsAWeakSecret() throws Exception {
        Files.writeString(directory.resolve("secret"), "balsa\n");

        expect("contains no valid shared secret: it must be 16 to 1024 visible characters");
    }

    @Test
    void rejectsAPeerCertificateOfAnotherAuthority() throws Exception {
        TestAuthority.named("another").issue("peers").write(directory, "peers");

        expect("peer_tls.cert_file: other members would reject");
    }

    @Test
    void rejectsACaWithoutACertificate() {
        settings.remove("peer_tls.cert_file");
        settings.remove("peer_tls.key_file");

        expect("peer_tls.trusted_ca_file has no effect without peer_tls.cert_file");
    }

    @Test
    void validatesTheFilesAndReportsAllErrors() throws Exception {
        Files.delete(directory.resolve("clients-key.pem"));
        Files.writeString(directory.resolve("peers.pem"), "hello");
        Files.writeString(directory.resolve("token"), "secret");

        assertThatThrownBy(() -> ConfigReader.withoutFile(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("tls.key_file: " + directory.resolve("clients-key.pem"))
                .hasMessageContaining("does not exist: create it, or correct the path")
                .hasMessageContaining("peer_tls.cert_file: " + directory.resolve("peers.pem"))
                .hasMessageContaining("-----BEGIN CERTIFICATE-----")
                .hasMessageContaining("does not contain a valid token: it must have 16 to 1024")
                .hasMessageNotContaining("secret");
    }

    @Test
    void reportsTheLineOfTheFile() {
        var text =
                """
                [tls]
                key_file = '%s'
                cert_file = '%s'
                """
                        .formatted(settings.get("tls.key_file"), directory.resolve("nowhere.pem"));

        assertThatThrownBy(() -> ConfigReader.read("config.toml", text, Overrides.none()))
                .hasMessageContaining("config.toml:3: tls.cert_file: ")
                .hasMessageContaining("nowhere.pem does not exist");
    }

    private void expect(String words) {
        assertThatThrownBy(() -> ConfigReader.withoutFile(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(words);
    }
}
