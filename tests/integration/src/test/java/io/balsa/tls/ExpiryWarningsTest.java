package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.certificate.TestAuthority;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;

/// Checks the warnings about certificates that expire soon.
@Isolated("it reads the log")
class ExpiryWarningsTest {
    @RegisterExtension private final CapturedLog lines = new CapturedLog(ExpiryWarnings.class);

    @TempDir private Path directory = Path.of("");

    private final TestAuthority authority = TestAuthority.named("authority");
    private final Instant start = Instant.now();
    private Instant now = start;

    @Test
    void warnsThirtySevenAndOneDaysAheadAndOnExpiry() throws Exception {
        try (var credentials = with(Duration.ofDays(120))) {
            poll(credentials, 89);
            assertThat(ofMember()).isEmpty();

            for (var day : List.of(91, 92, 112, 114, 115, 118, 119)) {
                poll(credentials, day);
            }
            poll(credentials, 121);
            poll(credentials, 122);

            var member = directory.resolve("member.pem").toString();
            assertThat(ofMember())
                    .satisfiesExactly(
                            first ->
                                    assertThat(first)
                                            .contains("CN=member", member, "presented by a test")
                                            .contains("in 28 days: renew it"),
                            second -> assertThat(second).contains("in 5 days"),
                            third -> assertThat(third).contains("in 23 hours"),
                            last ->
                                    assertThat(last)
                                            .contains("expired at", "it is rejected until"));
        }
    }

    @Test
    void warnsOnceAtStartupIfExpiryIsNear() throws Exception {
        try (var credentials = with(Duration.ofHours(1))) {
            credentials.poll();
            credentials.poll();

            assertThat(ofMember())
                    .singleElement()
                    .asString()
                    .containsPattern("in [56][0-9] minutes");
        }
    }

    @Test
    void doesNotWarnEarlyAboutAShortLivedCertificate() throws Exception {
        try (var credentials = with(Duration.ofHours(30))) {
            credentials.poll();

            assertThat(lines.all()).isEmpty();
        }
    }

    @Test
    void warnsOfAnExpiringAuthority() throws Exception {
        try (var credentials = with(Duration.ofDays(300))) {
            now = credentials.authorityExpiry().orElseThrow().minus(Duration.ofHours(3));
            credentials.poll();
            now = now.plus(Duration.ofHours(4));
            credentials.poll();

            var trusted = directory.resolve("ca.pem").toString();
            assertThat(lines.all())
                    .satisfiesExactly(
                            before ->
                                    assertThat(before)
                                            .contains("CN=authority", trusted, "in 3 hours")
                                            .contains("add a new CA to the file"),
                            after -> assertThat(after).contains("may be rejected"));
        }
    }

    @Test
    void isQuietAboutANewCertificate() throws Exception {
        try (var credentials = with(Duration.ofHours(1))) {
            credentials.poll();
            issue(Duration.ofDays(365));
            credentials.poll();
            credentials.poll();
            credentials.poll();

            assertThat(ofMember()).hasSize(1);
        }
    }

    private void poll(Credentials credentials, int day) {
        now = start.plus(Duration.ofDays(day)).plus(Duration.ofMinutes(30));
        credentials.poll();
    }

    private List<String> ofMember() {
        return lines.all().stream().filter(line -> line.contains("CN=member")).toList();
    }

    private Credentials with(Duration validity) throws Exception {
        var trusted = authority.write(directory.resolve("ca.pem"));
        var files = new TlsFiles(issue(validity), trusted);
        InstantSource source = () -> now;
        return Credentials.unwatched("a test", files, source.withZone(ZoneOffset.UTC));
    }

    private TlsFiles.CertificateAndKey issue(Duration validity) throws Exception {
        var issued = authority.issue("member", validity).write(directory, "member");
        return new TlsFiles.CertificateAndKey(issued.certificate(), issued.key());
    }
}
