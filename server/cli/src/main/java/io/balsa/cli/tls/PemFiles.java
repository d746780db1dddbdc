package io.balsa.cli.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.tls.Pem;

import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Reads and writes certificates and keys. Files are replaced atomically, because running members
/// read them.
final class PemFiles {
    private PemFiles() {}

    /// At least one.
    static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            var found = Pem.certificates(Files.readAllBytes(file));
            if (found.isEmpty()) {
                throw new IOException(file + " contains no certificate");
            }
            return found;
        } catch (CertificateException corrupt) {
            throw new IOException(file + " contains a corrupt certificate", corrupt);
        }
    }

    static PrivateKey key(Path file) throws IOException {
        try {
            return Pem.privateKey(Files.readAllBytes(file));
        } catch (GeneralSecurityException unusable) {
            throw new IOException(file + " " + unusable.getMessage(), unusable);
        }
    }

    static void write(Path file, X509CertificateHolder certificate) throws IOException {
        writeCertificates(file, pem("CERTIFICATE", certificate.getEncoded()));
    }

    static void write(Path file, PrivateKey key) throws IOException {
        write(file, pem("PRIVATE KEY", key.getEncoded()), "rw-------");
    }

    static void writeCertificates(Path file, byte[] pem) throws IOException {
        write(file, pem, "rw-r--r--");
    }

    static byte[] pem(String label, byte[] der) throws IOException {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(label, der));
        }
        return text.toString().getBytes(US_ASCII);
    }

    /// A temporary file is created readable only for its owner.
    private static void write(Path file, byte[] content, String permissions) throws IOException {
        var directory = Files.createDirectories(file.toAbsolutePath().getParent());
        var unfinished = Files.createTempFile(directory, ".", ".tmp");
        try {
            Files.write(unfinished, content, WRITE, SYNC);
            var posix = Files.getFileAttributeView(unfinished, PosixFileAttributeView.class);
            if (posix != null) {
                posix.setPermissions(PosixFilePermissions.fromString(permissions));
            }
            Files.move(unfinished, file, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
