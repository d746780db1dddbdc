package io.balsa.server;

import io.balsa.raft.testkit.certificate.TestAuthority;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Certificate files issued by one CA.
public final class TestCertificates {
    private final TestAuthority authority;
    private final Path directory;

    public TestCertificates(Path directory) throws IOException {
        this(directory, TestAuthority.named("authority"));
    }

    /// The files of another CA.
    public TestCertificates(Path directory, TestAuthority authority) throws IOException {
        this.directory = directory;
        this.authority = authority;
        authority.write(authorities());
    }

    public Path authorities() {
        return directory.resolve("ca.pem");
    }

    /// The settings with which a member uses the certificate of `name`.
    ///
    /// @param section `tls` or `peer_tls`
    public Map<String, String> settings(String section, String name) throws IOException {
        var keyValue = authority.issue(name).write(directory, name);
        return Map.of(
                section + ".cert_file", keyValue.certificate().toString(),
                section + ".key_file", keyValue.key().toString(),
                section + ".trusted_ca_file", authorities().toString());
    }

    /// A file that contains `token`.
    public Path token(String token) throws IOException {
        return Files.writeString(directory.resolve("token"), token + "\n");
    }
}
