package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig.Security;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.TlsPolicy.Version;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Follows etcd's TLS flags into the member's configuration. In the flags, `@` stands for the
/// directory with the certificates.
class EtcdTlsTest {
    private static final String URLS =
            "--listen-client-urls=https://localhost:1 --listen-peer-urls=https://localhost:2 ";
    private static final String CERTIFICATES =
            URLS
                    + "--cert-file=@own.pem --key-file=@own-key.pem"
                    + " --peer-cert-file=@own.pem --peer-key-file=@own-key.pem ";
    private static final String MUTUAL =
            CERTIFICATES + "--trusted-ca-file=@ca.pem --peer-trusted-ca-file=@ca.pem ";

    @TempDir private Path directory;

    private final TestAuthority authority = TestAuthority.named("authority");
    private List<String> warnings = List.of();

    @BeforeEach
    void writeFiles() throws Exception {
        authority.write(directory.resolve("ca.pem"));
        authority.issue("member").write(directory, "own");
    }

    private Map<String, String> settings(String arguments) {
        var words = arguments.strip().replace("@", directory + "/").split(" ", -1);
        var flags = EtcdFlags.of(List.of(words), Map.of());
        warnings = flags.warnings();
        return EtcdSettingsTest.texts(EtcdSettings.of(flags));
    }

    private Security security(String arguments) throws Exception {
        return ConfigReader.withoutFile(settings(arguments)).security();
    }

    @ParameterizedTest
    @CsvSource({
        "'', ADDRESS",
        "--peer-client-cert-auth=false, ADDRESS",
        "--peer-client-cert-auth, ADDRESS",
        "--peer-auto-tls, ADDRESS",
        "--peer-skip-client-san-verification, MUTUAL",
        "--experimental-peer-skip-client-san-verification, MUTUAL",
    })
    void aCaMakesPeersVerifyEachOther(String flag, Verification expected) throws Exception {
        assertThat(requireNonNull(security(MUTUAL + flag).peers()).policy().verification())
                .isEqualTo(expected);
    }

    @Test
    void peersAreDialledWithTheSchemeOfTheMembersAddress() {
        var urls =
                "--listen-peer-urls=https://0.0.0.0:2380,http://127.0.0.1:2390"
                        + " --initial-advertise-peer-urls=https://10.0.0.1:2380,"
                        + "http://127.0.0.1:2390";

        assertThat(settings(MUTUAL + urls).get("node.listen_addr")).startsWith("https://");
    }

    @Test
    void withoutACaPeersTrustTheSystem() {
        assertThat(settings(CERTIFICATES)).containsEntry("peer_tls.verify", "server");
        assertThat(settings(CERTIFICATES + "--peer-client-cert-auth"))
                .containsEntry("peer_tls.verify", "address")
                .containsKey("peer_tls.trusted_ca_file");
        assertThat(warnings).singleElement().asString().contains("every CA in");
    }

    @Test
    void generatedCertificatesAreNotVerified() throws Exception {
        var security =
                security(
                        URLS
                                + "--auto-tls --peer-auto-tls --self-signed-cert-validity=2"
                                + " --peer-client-cert-auth --peer-trusted-ca-file=@ca.pem");

        assertThat(requireNonNull(security.clients()).autoValidity())
                .isEqualTo(Duration.ofDays(730));
        assertThat(security.hasMutualPeerTls()).isFalse();
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("has no effect"));
    }

    @Test
    void aCaRequiresClientCertificatesEvenWithAutoTls() throws Exception {
        var security = security(URLS + "--auto-tls --peer-auto-tls --trusted-ca-file=@ca.pem");

        assertThat(requireNonNull(security.clients()).demandsCertificate()).isTrue();
        assertThat(warnings).singleElement().asString().contains("etcd ignores it");
    }

    @Test
    void restrictsNames() throws Exception {
        var security =
                security(MUTUAL + "--client-cert-allowed-hostname=a,b --peer-cert-allowed-cn=c,d");

        assertThat(requireNonNull(security.clients()).files().policy().names())
                .isEqualTo(new AllowedNames(List.of(), List.of("a", "b")));
        assertThat(requireNonNull(security.peers()).policy().names())
                .isEqualTo(new AllowedNames(List.of("c", "d"), List.of()));
    }

    @Test
    void readsRestrictionsFromTheConfigurationFile() throws Exception {
        Files.writeString(
                directory.resolve("etcd.yml"),
                """
                listen-client-urls: https://a:1
                listen-peer-urls: https://a:2
                cipher-suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]
                client-transport-security: {cert-file: c, trusted-ca-file: t, allowed-cn: [a, b]}
                peer-transport-security: {cert-file: c, trusted-ca-file: t, allowed-hostname: [h]}
                """);

        assertThat(settings("--config-file=@etcd.yml"))
                .containsEntry("tls.allowed_common_names", "a,b")
                .containsEntry("peer_tls.allowed_hosts", "h")
                .containsEntry("tls.cipher_suites", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
    }

    @Test
    void passesOnRevocationListsAndTheOutboundCertificate() {
        var flags =
                "--client-crl-file=a --peer-crl-file=b --peer-client-cert-file=c"
                        + " --peer-client-key-file=d";

        assertThat(settings(MUTUAL + flags))
                .containsEntry("tls.crl_file", "a")
                .containsEntry("peer_tls.crl_file", "b")
                .containsEntry("peer_tls.client_cert_file", "c")
                .containsEntry("peer_tls.client_key_file", "d");
    }

    @Test
    void warnsOfARestrictionForCertificatesThatNoClientIsAskedFor() throws Exception {
        security(CERTIFICATES + "--peer-trusted-ca-file=@ca.pem --client-crl-file=missing");

        assertThat(warnings).singleElement().asString().startsWith("--client-crl-file has no");
    }

    @Test
    void startsWithACertificateThatOthersWouldReject() throws Exception {
        authority.issue("member", Duration.ofDays(-1)).write(directory, "own");

        assertThat(security(MUTUAL).hasMutualPeerTls()).isTrue();
    }

    @Test
    void takesGosNamesOfCipherSuitesForBothPorts() throws Exception {
        var security =
                security(
                        MUTUAL
                                + "--tls-max-version=TLS1.2 --cipher-suites=TLS_AES_128_GCM_SHA256,"
                                + "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,"
                                + "TLS_RSA_WITH_AES_256_GCM_SHA384");

        var suites = List.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
        assertThat(requireNonNull(security.clients()).files().policy().protocols())
                .isEqualTo(requireNonNull(security.peers()).policy().protocols())
                .isEqualTo(new Protocols(Version.TLS_1_2, Version.TLS_1_2, suites));
        assertThat(warnings).singleElement().asString().contains("TLS_RSA_WITH_AES_256");
    }

    @ParameterizedTest
    @CsvSource({"--tls-min-version=TLS1.3", "--cipher-suites=TLS_AES_256_GCM_SHA384"})
    void turnsTheOlderVersionOff(String flag) throws Exception {
        assertThat(requireNonNull(security(MUTUAL + flag).peers()).policy().protocols())
                .isEqualTo(new Protocols(Version.TLS_1_3, Version.TLS_1_3, List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--tls-min-version=TLS1.1 | must be TLS1.2 or TLS1.3",
                "--tls-min-version=TLS1.3 --tls-max-version=TLS1.2 | is above",
                "--tls-min-version=TLS1.3 --cipher-suites=TLS_AES_256_GCM_SHA384 | only TLS 1.3",
                "--tls-max-version=TLS1.2 --cipher-suites=TLS_RSA_WITH_RC4_128_SHA | no suite",
                "--cipher-suites=ECDHE-RSA-AES256-SHA | not \"ECDHE-RSA-AES256-SHA\"",
                "--peer-client-cert-file=@own.pem | must be set together",
                "--peer-crl-file=@ca.pem | contains no certificate revocation list",
            })
    void rejectsWhatCannotWork(String flags, String message) {
        assertThatThrownBy(() -> security(MUTUAL + flags)).hasMessageContaining(message);
    }
}
