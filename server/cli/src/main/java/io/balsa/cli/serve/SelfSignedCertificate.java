package io.balsa.cli.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.cli.terminal.CommandLineFailure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/// A self-signed certificate. It provides encryption, but authenticates the member only to clients
/// that explicitly trust it.
///
/// @param certificate a PEM file
/// @param key a PEM file that only its owner can read
record SelfSignedCertificate(Path certificate, Path key) {
    private static final String DAYS = "365";
    private static final String ALIAS = "member";

    /// The certificate in `directory`. Generates a new one if it is missing or has expired.
    ///
    /// @param hosts names and IP addresses of the member
    static SelfSignedCertificate in(Path directory, List<String> hosts) {
        var files =
                new SelfSignedCertificate(
                        directory.resolve("cert.pem"), directory.resolve("key.pem"));
        try {
            if (!files.isValid()) {
                Files.createDirectories(directory);
                files.make(hosts);
            }
            return files;
        } catch (IOException | GeneralSecurityException failure) {
            throw CommandLineFailure.failed(
                    "--auto-tls: cannot generate a certificate in %s (%s)"
                            .formatted(directory, failure.getMessage()),
                    failure);
        }
    }

    private boolean isValid() throws IOException {
        if (!Files.exists(certificate) || !Files.exists(key)) {
            return false;
        }
        try (var file = Files.newInputStream(certificate)) {
            var known = CertificateFactory.getInstance("X.509").generateCertificate(file);
            ((X509Certificate) known).checkValidity();
            return true;
        } catch (CertificateException _) {
            return false;
        }
    }

    private void make(List<String> hosts) throws IOException, GeneralSecurityException {
        var store = certificate.resolveSibling("new.p12");
        var password = UUID.randomUUID().toString();
        Files.deleteIfExists(store);
        try {
            runKeytool(store, password, hosts);
            var generated = KeyStore.getInstance(store.toFile(), password.toCharArray());
            var secret = generated.getKey(ALIAS, password.toCharArray()).getEncoded();
            Files.deleteIfExists(key);
            Files.createFile(
                    key,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            write(key, "PRIVATE KEY", secret);
            write(certificate, "CERTIFICATE", generated.getCertificate(ALIAS).getEncoded());
        } finally {
            Files.deleteIfExists(store);
        }
    }

    private static void runKeytool(Path store, String password, List<String> hosts)
            throws IOException {
        var names = hosts.stream().map(host -> (isAddress(host) ? "ip:" : "dns:") + host).toList();
        var command =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                        "-genkeypair",
                        "-alias",
                        ALIAS,
                        "-keyalg",
                        "EC",
                        "-groupname",
                        "secp256r1",
                        "-validity",
                        DAYS,
                        "-dname",
                        "O=balsa",
                        "-ext",
                        "san=" + String.join(",", names),
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass:env",
                        "BALSA_STORE_PASSWORD");
        command.environment().put("BALSA_STORE_PASSWORD", password);
        var process = command.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), US_ASCII);
        try {
            if (process.waitFor() != 0) {
                throw new IOException("keytool: " + output.strip());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted");
        }
    }

    private static boolean isAddress(String host) {
        return host.indexOf(':') >= 0 || host.matches("[\\d.]+");
    }

    private static void write(Path file, String what, byte[] content) throws IOException {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        Files.writeString(
                file, "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(what, lines, what));
    }
}
