package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.certificate.TestAuthority.Issued;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

import javax.net.ssl.SSLContext;

@Isolated("it reads the log")
class PeerCertificateTest {
    @RegisterExtension final CapturedLog log = new CapturedLog(Credentials.class);

    @TempDir private Path directory = Path.of("");

    private final TestAuthority authority = TestAuthority.named("authority");
    private final TestAuthority next = TestAuthority.named("next");
    private TlsFiles files = new TlsFiles(null, null);
    private @Nullable SSLContext context;

    @BeforeEach
    void writeFiles() throws IOException {
        var own = authority.issue("member").write(directory, "member");
        var trusted = authority.write(directory.resolve("ca.pem"));
        files =
                new TlsFiles(new TlsFiles.CertificateAndKey(own.certificate(), own.key()), trusted)
                        .asPeer();
    }

    @Test
    void rejectsWhatOtherMembersWouldReject() throws Exception {
        expectRejection(next.issue("member"), "first add its CA");
        expectRejection(TestAuthority.named("authority").issue("member"), "does not verify");
        expectRejection(authority.issueForServer("member"), "serverAuth,clientAuth");
        expectRejection(authority.issueForClient("member"), "serverAuth,clientAuth");
        expectRejection(authority.issue("member", Duration.ofDays(-1)), "expired");
    }

    private void expectRejection(Issued certificate, String message) throws Exception {
        authority.issue("member").write(directory, "member");
        try (var credentials = open()) {
            certificate.write(directory, "member");

            assertThat(reloads(credentials)).isFalse();
            assertThat(warnings().getLast()).contains("keeping the old ones", message);
            assertThatThrownBy(files::check).hasMessageContaining(message);
            assertThatThrownBy(this::open).hasMessageContaining(message);
        }
    }

    @Test
    void followsARotationOfTheAuthorityWithoutAWarning() throws Exception {
        try (var credentials = open()) {
            Files.writeString(
                    directory.resolve("ca.pem"), authority.certificate() + next.certificate());
            assertThat(reloads(credentials)).isTrue();
            next.issue("member").write(directory, "member");
            assertThat(reloads(credentials)).isTrue();
            next.write(directory.resolve("ca.pem"));
            assertThat(reloads(credentials)).isTrue();
        }
        assertThat(warnings()).isEmpty();
    }

    @Test
    void warnsWhenAuthorityAndCertificateChangeImmediately() throws Exception {
        try (var credentials = open()) {
            next.issue("member").write(directory, "member");
            next.write(directory.resolve("ca.pem"));

            assertThat(reloads(credentials)).isTrue();
        }
        assertThat(warnings()).singleElement().asString().contains("not trusted until now");
    }

    @Test
    void warnsWhenAHostIsNoLongerNamed() throws Exception {
        authority.issueForHost("member", "one.example").write(directory, "member");
        try (var credentials = open()) {
            authority.issue("member").write(directory, "member");

            assertThat(reloads(credentials)).isTrue();
        }
        assertThat(warnings()).singleElement().asString().contains("no longer names one.example");
    }

    @Test
    void leavesTheCertificateOfAClientPortAlone() throws Exception {
        next.issueForServer("member").write(directory, "member");

        new TlsFiles(files.own(), files.authorities()).check();
    }

    private Credentials open() throws TlsException {
        var credentials = Credentials.unwatched("a test", files, Clock.systemUTC());
        context = credentials.context();
        return credentials;
    }

    private List<String> warnings() {
        return log.all().stream().filter(line -> line.startsWith("WARN")).toList();
    }

    private boolean reloads(Credentials credentials) {
        var before = context;
        credentials.poll();
        credentials.poll();
        context = credentials.context();
        return !context.equals(before);
    }
}
