package io.balsa.raft.testkit.certificate;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/// A certificate authority for tests. It trusts only itself.
public final class TestAuthority {
    private final X509Bundle own;

    private TestAuthority(X509Bundle own) {
        this.own = own;
    }

    /// A certificate and its key in PEM form.
    public record Issued(String certificate, String key) {
        /// Writes `NAME.pem` and `NAME-key.pem` into `directory`.
        public PemFiles write(Path directory, String name) throws IOException {
            var files =
                    new PemFiles(
                            directory.resolve(name + ".pem"), directory.resolve(name + "-key.pem"));
            Files.writeString(files.certificate, certificate);
            Files.writeString(files.key, key);
            return files;
        }
    }

    /// The two files.
    public record PemFiles(Path certificate, Path key) {}

    /// A new authority.
    public static TestAuthority named(String name) {
        try {
            return new TestAuthority(
                    new CertificateBuilder()
                            .ecp256()
                            .subject("CN=" + name)
                            .setIsCertificateAuthority(true)
                            .buildSelfSigned());
        } catch (Exception failure) {
            throw new IllegalStateException("cannot create the certificate authority", failure);
        }
    }

    /// A certificate for a process on loopback, valid for an hour.
    public Issued issue(String name) {
        return issue(name, Duration.ofHours(1));
    }

    /// A certificate for a process on loopback, valid for `validity`, which may be negative.
    public Issued issue(String name, Duration validity) {
        return issue(name, validity, new CertificateBuilder());
    }

    /// Like [#issue(String)], but only valid for a server.
    public Issued issueForServer(String name) {
        var builder = new CertificateBuilder().addExtendedKeyUsageServerAuth();
        return issue(name, Duration.ofHours(1), builder);
    }

    /// Like [#issue(String)], but only valid for a client.
    public Issued issueForClient(String name) {
        var builder = new CertificateBuilder().addExtendedKeyUsageClientAuth();
        return issue(name, Duration.ofHours(1), builder);
    }

    /// Like [#issue(String)], and also valid for `host`.
    public Issued issueForHost(String name, String host) {
        return issue(name, Duration.ofHours(1), new CertificateBuilder().addSanDnsName(host));
    }

    private Issued issue(String name, Duration validity, CertificateBuilder builder) {
        try {
            var now = Instant.now();
            var issued =
                    builder.ecp256()
                            .subject("CN=" + name)
                            .addSanDnsName("localhost")
                            .addSanIpAddress("127.0.0.1")
                            .addSanIpAddress("::1")
                            .notBefore(now.minus(Duration.ofDays(2)))
                            .notAfter(now.plus(validity))
                            .buildIssuedBy(own);
            return new Issued(issued.getCertificatePEM(), issued.getPrivateKeyPEM());
        } catch (Exception failure) {
            throw new IllegalStateException("cannot issue the certificate", failure);
        }
    }

    /// The CA certificate in PEM form. Trusting it means trusting all certificates that it issued.
    public String certificate() {
        return own.getCertificatePEM();
    }

    /// Writes its own certificate into `file`.
    public Path write(Path file) throws IOException {
        return Files.writeString(file, certificate());
    }
}
