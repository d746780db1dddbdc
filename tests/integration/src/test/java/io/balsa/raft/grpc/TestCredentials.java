package io.balsa.raft.grpc;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Certificates of one CA, in a directory that is deleted at the end.
final class TestCredentials implements AutoCloseable {
    private final TestAuthority authority = TestAuthority.named("members");
    private final List<Credentials> open = new ArrayList<>();
    private final Path directory;

    TestCredentials() {
        try {
            directory = Files.createTempDirectory("balsa-tls-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Credentials of a process that others trust.
    Credentials of(String name) {
        return of(name, authority);
    }

    /// Credentials of a process whose certificate `signer` has signed; null for none.
    Credentials of(String name, @Nullable TestAuthority signer) {
        try {
            var trusted = authority.write(directory.resolve("authority.pem"));
            var credentials = Credentials.open(name, new TlsFiles(own(name, signer), trusted));
            open.add(credentials);
            return credentials;
        } catch (IOException | TlsException e) {
            throw new IllegalStateException(e);
        }
    }

    private TlsFiles.@Nullable CertificateAndKey own(String name, @Nullable TestAuthority signer)
            throws IOException {
        if (signer == null) {
            return null;
        }
        var issued = signer.issue(name).write(directory, name);
        return new TlsFiles.CertificateAndKey(issued.certificate(), issued.key());
    }

    @Override
    public void close() throws IOException {
        open.forEach(Credentials::close);
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
