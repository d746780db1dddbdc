package io.balsa.cli.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.time.temporal.ChronoUnit.DAYS;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.tls.Pki.PemFiles;
import io.balsa.cli.tls.Pki.Subject;
import io.balsa.server.main.process.TlsDirectory;
import io.balsa.server.main.process.TlsDirectory.Port;
import io.balsa.tls.CertificateNames;

import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;

class TlsCommandTest {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    @TempDir private Path root;

    private Outcome tls(String... arguments) {
        var all = Stream.of(List.of("tls"), List.of(arguments), List.of("--dir=" + root));
        return CliRunner.run(all.flatMap(List::stream).toArray(String[]::new));
    }

    private X509Certificate certificate(String file) throws IOException {
        return PemFiles.certificates(root.resolve(file)).getFirst();
    }

    private Outcome check(String member, String... options) {
        var command = Stream.of("config", "check", "--tls-dir=" + root.resolve(member));
        return CliRunner.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void configCheckWarnsOfAnotherMembersDirectory() {
        assertThat(tls("init", "a=192.0.2.1", "b=192.0.2.2").exitCode()).isZero();

        assertThat(check("members/a", "--quiet", "--listen-addr=192.0.2.1:2380").err()).isEmpty();
        assertThat(check("members/b", "--quiet", "--listen-addr=192.0.2.1:2380").err())
                .containsSubsequence("warning: ", "192.0.2.2", "not for 192.0.2.1");
    }

    @Test
    void aMembersDirectorySecuresBothPorts() throws Exception {
        assertThat(tls("init", "a=10.0.0.1,*.a.example.org", "b").exitCode()).isZero();

        assertThat(check("members/a").out())
                .containsPattern("peer_tls.cert_file .*members/a/peer-cert.pem\" +--tls-dir")
                .containsPattern("\ntls.client_cert_auth +true");
        var names = CertificateNames.of(certificate("members/a/cert.pem"));
        assertThat(List.of("10.0.0.1", "x.a.example.org", "localhost", "::1"))
                .allMatch(names::isValidFor);
        assertThat(names.isValidFor("b")).isFalse();
        assertThat(CertificateNames.of(certificate("members/b/cert.pem")).isValidFor("b")).isTrue();
    }

    @Test
    void aClientCannotActAsAMemberNorAMemberAsAUser() throws Exception {
        tls("init", "root");

        var client = certificate("clients/root/cert.pem");
        assertThat(client.getExtendedKeyUsage()).containsExactly(CLIENT_AUTH);
        assertThat(certificate("members/root/cert.pem").getExtendedKeyUsage())
                .containsExactly(SERVER_AUTH);
        var peers = certificate("members/root/peer-ca.pem").getPublicKey();
        assertThatThrownBy(() -> client.verify(peers)).isInstanceOf(SignatureException.class);
        assertThat(check("clients/root").err())
                .contains("--tls-dir", "peer-cert.pem", "is a client's", "BALSA_TLS_DIR");
        assertThat(CliRunner.run("get", "k", "--tls-dir=" + root.resolve("members/root")).err())
                .contains("is the directory of a member");
    }

    @Test
    void onlyTheOwnerCanReadKeys() throws Exception {
        tls("init", "a");

        try (var files = Files.walk(root)) {
            var keys = files.filter(file -> file.toString().endsWith("key.pem")).toList();
            assertThat(keys).hasSize(5);
            for (var key : keys) {
                assertThat(Files.getPosixFilePermissions(key))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    @Test
    void overwritesNothingUnlessToldTo() throws Exception {
        tls("init", "a");
        var before = certificate("members/a/cert.pem");

        assertThat(tls("init", "a").err()).contains("already has certificates");
        assertThat(tls("member", "b", "a").err()).contains("already exists");
        assertThat(root.resolve("members/b")).doesNotExist();
        assertThat(certificate("members/a/cert.pem")).isEqualTo(before);

        assertThat(tls("member", "a=10.0.0.9", "--replace").out()).contains("10.0.0.9");
        assertThat(certificate("members/a/cert.pem").getPublicKey())
                .isNotEqualTo(before.getPublicKey());
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a", "a=", "a=10.0.0.1:2379", "a=https://a", "a=10.0.0.256", "ok"})
    void anInvalidMemberCreatesNothing(String member) {
        assertThat(tls("init", "ok", member).exitCode()).isEqualTo(2);
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void explainsAMissingCaOrName() {
        assertThat(tls("client", "ann").err()).contains("has no CA", "balsa tls init");
        tls("init", "a");
        assertThat(tls("renew", "b").err()).contains("no member or client \"b\"");
    }

    @Test
    void renewsExpiredCertificatesAndKeepsTheirNamesAndKeys() throws Exception {
        createDaysAgo(400);
        var old = certificate("members/a/peer-cert.pem");
        var client = certificate("clients/root/cert.pem");
        assertThat(check("members/a").err()).contains("expired");

        assertThat(tls("renew", "a").exitCode()).isZero();

        assertThat(check("members/a").err()).isEmpty();
        var renewed = certificate("members/a/peer-cert.pem");
        assertThat(renewed.getPublicKey()).isEqualTo(old.getPublicKey());
        assertThat(renewed.getSerialNumber()).isNotEqualTo(old.getSerialNumber());
        assertThat(CertificateNames.of(renewed)).isEqualTo(CertificateNames.of(old));
        assertThat(certificate("clients/root/cert.pem")).isEqualTo(client);
    }

    @Test
    void renewsNothingThatItsCaDidNotSign() throws Exception {
        tls("init", "a");
        var pki = new Pki(root, Instant.now());
        var own = pki.authority(Port.CLIENT);
        var forger =
                new CertificateAuthority(
                        own.certificate(), CertificateAuthority.newKey().getPrivate());
        var old = new X509CertificateHolder(certificate("clients/root/cert.pem").getEncoded());
        var planted = forger.renew(old, CertificateAuthority.Validity.of(pki.now(), 1));
        PemFiles.write(root.resolve("clients/planted/cert.pem"), planted);
        Files.copy(
                root.resolve("clients/root/cert.pem"), root.resolve("clients/root/peer-cert.pem"));

        var outcome = tls("renew");

        assertThat(outcome.err())
                .contains(
                        "planted/cert.pem was not signed by",
                        "root/peer-cert.pem was not signed by");
        assertThat(outcome.out()).contains("members/a").doesNotContain("clients/");
        assertThat(certificate("clients/planted/cert.pem").getEncoded())
                .isEqualTo(planted.getEncoded());
        assertThat(tls("renew", "planted").exitCode()).isNotZero();
    }

    @Test
    void renewsNothingThatIsOrMayBeRevoked() throws Exception {
        tls("init", "a");
        var own = new Pki(root, Instant.now()).authority(Port.CLIENT);
        var revoked = certificate("clients/root/cert.pem");
        var list =
                new X509v2CRLBuilder(own.certificate().getSubject(), Date.from(Instant.EPOCH))
                        .addCRLEntry(revoked.getSerialNumber(), Date.from(Instant.EPOCH), 0)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(own.key()));

        Files.write(root.resolve("ca/crl.pem"), list.getEncoded());
        assertThat(tls("renew").err()).contains("clients/root/cert.pem is revoked");
        Files.writeString(root.resolve("ca/crl.pem"), "");
        assertThat(tls("renew").err()).contains("contains no certificate revocation list");

        assertThat(certificate("clients/root/cert.pem")).isEqualTo(revoked);
    }

    @Test
    void theOldAndTheRenewedCaAcceptEachOthersCertificates() throws Exception {
        createDaysAgo(3_600);
        assertThat(tls("renew").err()).contains("balsa tls renew --ca");
        var oldAuthority = Files.readAllBytes(root.resolve("ca/peer-ca.pem"));
        var old = Files.readAllBytes(root.resolve("members/a/peer-cert.pem"));
        assertThat(certificate("members/a/peer-cert.pem").getNotAfter())
                .isEqualTo(certificate("ca/peer-ca.pem").getNotAfter());

        assertThat(tls("renew", "--ca").err()).isEmpty();

        assertThat(certificate("clients/root/ca.pem").getNotAfter())
                .isAfter(Instant.now().plus(3_000, DAYS));
        var member = new TlsDirectory(root.resolve("members/a"));
        var newAuthority = Files.readAllBytes(member.authorities(Port.PEER));
        Files.write(member.authorities(Port.PEER), oldAuthority);
        assertThat(check("members/a").err()).isEmpty();
        Files.write(member.authorities(Port.PEER), newAuthority);
        Files.write(member.own(Port.PEER).certificate(), old);
        assertThat(check("members/a").err()).isEmpty();
    }

    @Test
    void anExpiredCaIssuesNothingUntilItIsRenewed() throws Exception {
        createDaysAgo(4_000);

        assertThat(tls("client", "ann").err()).contains("the CA expired", "renew --ca");
        assertThat(tls("renew", "--ca").exitCode()).isZero();
        assertThat(check("members/a").err()).isEmpty();
    }

    @Test
    void createsRootOnlyForTheHolderOfItsCertificate() {
        tls("init", "a");
        tls("client", "ann");
        var ann = "--tls-dir=" + root.resolve("clients/ann");

        assertThat(CliRunner.run("auth", "enable", "--create-root", ann).err())
                .contains("locked out");
    }

    private void createDaysAgo(int days) throws Exception {
        new Pki(root, Instant.now().minus(days, DAYS))
                .create(List.of(Subject.member("a=10.0.0.1")), Pki.DAYS);
    }
}
