package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.tls.TlsFiles.Part;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;

class CredentialsTest {
    @TempDir private Path directory = Path.of("");

    private final TestAuthority authority = TestAuthority.named("authority");
    private TlsFiles files = new TlsFiles(null, null);

    @BeforeEach
    void writeFiles() throws IOException {
        var issued = authority.issue("member").write(directory, "member");
        var trusted = authority.write(directory.resolve("ca.pem"));
        files =
                new TlsFiles(
                        new TlsFiles.CertificateAndKey(issued.certificate(), issued.key()),
                        trusted);
    }

    @Test
    void acceptsMatchingFiles() throws Exception {
        try (var credentials = unwatched()) {
            assertThat(credentials.context().getProtocol()).isEqualTo("TLS");
            assertThat(credentials.expiry())
                    .hasValueSatisfying(
                            expiry -> assertThat(expiry).isAfter(Clock.systemUTC().instant()));
        }
    }

    @Test
    void usesANewCertificateAtOnceUnlessItsKeyIsMissing() throws Exception {
        var next = authority.issue("member", Duration.ofDays(300));
        try (var credentials = unwatched()) {
            var before = credentials.context();

            Files.writeString(directory.resolve("member.pem"), next.certificate());
            assertThat(credentials.context()).isSameAs(before);

            next.write(directory, "member");
            assertThat(credentials.context()).isNotSameAs(before);
        }
    }

    @Test
    void acceptsKeyAndCertificateInOneFile() throws Exception {
        var issued = authority.issue("member");
        var both =
                Files.writeString(
                        directory.resolve("both.pem"), issued.key() + issued.certificate());

        var credentials =
                Credentials.loadOnce(
                        new TlsFiles(new TlsFiles.CertificateAndKey(both, both), null));

        assertThat(credentials.expiry()).isPresent();
    }

    @Test
    void namesTheFileThatIsMissing() throws Exception {
        Files.delete(directory.resolve("member-key.pem"));

        expect(Part.KEY, "member-key.pem does not exist: create it, or correct the path");
    }

    @Test
    void namesAnUnreadableFile() throws Exception {
        Files.delete(directory.resolve("ca.pem"));
        Files.createDirectory(directory.resolve("ca.pem"));

        expect(Part.AUTHORITIES, "ca.pem cannot be read");
    }

    @Test
    void reportsHowACertificateBegins() throws Exception {
        Files.writeString(directory.resolve("member.pem"), "hello");

        expect(Part.CERTIFICATE, "member.pem contains no PEM certificate");
        Files.writeString(directory.resolve("member.pem"), "");
        expect(Part.CERTIFICATE, "-----BEGIN CERTIFICATE-----");
    }

    @Test
    void reportsHowAKeyBegins() throws Exception {
        var key = directory.resolve("member-key.pem");
        Files.writeString(key, "hello");
        expect(Part.KEY, "member-key.pem contains no PEM private key");

        Files.writeString(
                key, "-----BEGIN EC PRIVATE KEY-----\nMHc=\n-----END EC PRIVATE KEY-----");
        expect(Part.KEY, "is corrupt");

        Files.writeString(
                key,
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMHc=\n-----END ENCRYPTED PRIVATE KEY-----");
        expect(Part.KEY, "is encrypted");

        Files.writeString(key, "-----BEGIN PRIVATE KEY-----\nMHc=\n-----END PRIVATE KEY-----");
        expect(Part.KEY, "is corrupt");
    }

    @Test
    void rejectsAKeyOfAnotherCertificate() throws Exception {
        Files.writeString(directory.resolve("member-key.pem"), authority.issue("other").key());

        expect(Part.KEY, "member-key.pem does not match the certificate in");
    }

    @Test
    void rejectsACertificateThatHasExpired() throws Exception {
        authority.issue("member", Duration.ofDays(-1)).write(directory, "member");

        expect(Part.CERTIFICATE, "the certificate of CN=member expired at");
    }

    @Test
    void usesNewAuthoritiesOnceTheyStayTheSame() throws Exception {
        try (var credentials = unwatched()) {
            var first = credentials.context();
            credentials.poll();
            assertThat(credentials.context()).isSameAs(first);

            TestAuthority.named("next").write(directory.resolve("ca.pem"));
            authority.issue("member", Duration.ofHours(5)).write(directory, "member");
            credentials.poll();
            assertThat(credentials.context()).isSameAs(first);

            credentials.poll();
            var second = credentials.context();
            assertThat(second).isNotSameAs(first);
            assertThat(credentials.expiry())
                    .hasValueSatisfying(expiry ->
                            assertThat(expiry)
                                    .isAfter(Clock.systemUTC().instant().plusSeconds(4 * 3600)));

            credentials.poll();
            assertThat(credentials.context()).isSameAs(second);
        }
    }

    @Test
    void keepsTheOldOnesWhenNewFilesAreBroken() throws Exception {
        try (var credentials = unwatched()) {
            var first = credentials.context();

            Files.writeString(directory.resolve("member.pem"), "hello");
            poll(credentials);
            assertThat(credentials.context()).isSameAs(first);

            Files.delete(directory.resolve("member.pem"));
            poll(credentials);
            assertThat(credentials.context()).isSameAs(first);

            authority.issue("member").write(directory, "member");
            poll(credentials);
            assertThat(credentials.context()).isNotSameAs(first);
        }
    }

    /// The clock of its issuer is ahead.
    @Test
    void usesANewCertificateOnceItIsValid() throws Exception {
        var now = new AtomicReference<>(Instant.now());
        InstantSource time = now::get;
        try (var credentials =
                Credentials.unwatched("a test", files, time.withZone(ZoneOffset.UTC))) {
            var first = credentials.context();
            now.set(Instant.EPOCH);
            authority.issue("member").write(directory, "member");
            poll(credentials);
            assertThat(credentials.context()).isSameAs(first);

            now.set(Instant.now());
            poll(credentials);

            assertThat(credentials.context()).isNotSameAs(first);
        }
    }

    private static void poll(Credentials credentials) {
        for (var i = 0; i < 3; i++) {
            credentials.poll();
        }
    }

    private Credentials unwatched() throws TlsException {
        return Credentials.unwatched("a test", files, Clock.systemUTC());
    }

    private void expect(Part part, String words) {
        assertThatThrownBy(() -> files.check())
                .isInstanceOfSatisfying(
                        TlsException.class, broken -> assertThat(broken.part()).isEqualTo(part))
                .hasMessageContaining(words);
    }
}
