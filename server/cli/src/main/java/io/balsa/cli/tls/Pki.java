package io.balsa.cli.tls;

import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.cli.auth.AuthCommand.RootUser;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.tls.CertificateAuthority.Validity;
import io.balsa.server.main.process.TlsDirectory;
import io.balsa.server.main.process.TlsDirectory.Port;
import io.balsa.tls.Pem;
import io.balsa.tls.RevocationList;
import io.balsa.tls.TlsException;

import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The CAs of a cluster and the certificates that they have issued, in one directory:
///
/// ```text
/// ca/             both CAs, with their keys and optional revocation lists
/// members/NAME/   all that a member needs
/// clients/NAME/   all that a client needs
/// ```
///
/// The files are the only state. A command that was interrupted can be repeated.
///
/// @param now the time at which certificates are issued
public record Pki(Path root, Instant now) {
    /// How long certificates are valid by default.
    public static final int DAYS = 365;

    private static final int AUTHORITY_DAYS = 10 * 365;

    /// The directory of a member.
    public TlsDirectory member(String name) {
        return new TlsDirectory(root.resolve("members").resolve(name));
    }

    /// The directory of a client.
    public TlsDirectory client(String name) {
        return new TlsDirectory(root.resolve("clients").resolve(name));
    }

    TlsDirectory authorities() {
        return new TlsDirectory(root.resolve("ca"));
    }

    TlsDirectory directory(Subject subject) {
        return subject.isMember() ? member(subject.name()) : client(subject.name());
    }

    /// Whether the CAs exist. The certificate of the peer CA is written last.
    public boolean exists() {
        return Files.exists(authorities().authorities(Port.PEER));
    }

    /// Creates the CAs, and certificates for these members and for the client `root`.
    public void create(List<Subject> members, int days)
            throws IOException, GeneralSecurityException {
        if (exists() || !issued().isEmpty()) {
            throw CommandLineFailure.failed(root + " already has certificates")
                    .hint(
                            "Add to them with 'balsa tls member' or 'balsa tls client', or choose"
                                    + " another --dir.");
        }
        var validity = Validity.of(now, Math.max(days, AUTHORITY_DAYS));
        for (var port : Port.values()) {
            var name = "Balsa %s CA".formatted(port.name().toLowerCase(Locale.ROOT));
            var authority = CertificateAuthority.create(name, validity);
            PemFiles.write(keyFile(port), authority.key());
            PemFiles.write(authorities().authorities(port), authority.certificate());
        }
        for (var member : members) {
            issue(member, days);
        }
        issue(Subject.client(RootUser.NAME), days);
    }

    /// Writes new keys and certificates.
    void issue(Subject subject, int days) throws IOException, GeneralSecurityException {
        var directory = directory(subject);
        for (var port : subject.isMember() ? List.of(Port.values()) : List.of(Port.CLIENT)) {
            var authority = authority(port);
            var keys = CertificateAuthority.newKey();
            var certificate =
                    authority.issue(
                            subject, keys, purposes(subject, port), validity(authority, days));
            copyAuthorities(port, directory);
            PemFiles.write(directory.own(port).key(), keys.getPrivate());
            PemFiles.write(directory.own(port).certificate(), certificate);
        }
    }

    /// A member's certificate for the client port must not authenticate it as a user.
    private static List<KeyPurposeId> purposes(Subject subject, Port port) {
        if (port == Port.PEER) {
            return List.of(id_kp_serverAuth, id_kp_clientAuth);
        }
        return List.of(subject.isMember() ? id_kp_serverAuth : id_kp_clientAuth);
    }

    /// Extends the certificates in a directory. Their keys stay, and need not be present.
    ///
    /// @return why nothing was renewed; null if all were
    public @Nullable String renew(TlsDirectory directory, int days)
            throws IOException, GeneralSecurityException {
        // Each file is read once, so that what is signed is what was checked.
        var renewed = new EnumMap<Port, X509CertificateHolder>(Port.class);
        for (var port : ports(directory)) {
            var file = directory.own(port).certificate();
            var authority = authority(port);
            var old = PemFiles.certificates(file).getFirst();
            try {
                old.verify(Pem.publicKeyOf(authority.key()));
            } catch (GeneralSecurityException _) {
                return "%s was not signed by the CA in %s".formatted(file, authorities().path());
            }
            if (revocations(port).serials().contains(old.getSerialNumber())) {
                return file + " is revoked";
            }
            var content = new X509CertificateHolder(old.getEncoded());
            renewed.put(port, authority.renew(content, validity(authority, days)));
        }
        for (var each : renewed.entrySet()) {
            copyAuthorities(each.getKey(), directory);
            PemFiles.write(directory.own(each.getKey()).certificate(), each.getValue());
        }
        return null;
    }

    private RevocationList revocations(Port port) {
        var file = authorities().path().resolve(port.file("crl.pem"));
        try {
            return RevocationList.read(Files.notExists(file, NOFOLLOW_LINKS) ? null : file);
        } catch (TlsException unusable) {
            throw CommandLineFailure.failed(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    /// Extends the CAs. Their names and keys stay, so all that they have issued stays valid.
    void renewAuthorities(int days) throws IOException, GeneralSecurityException {
        var validity = Validity.of(now, Math.max(days, AUTHORITY_DAYS));
        for (var port : Port.values()) {
            var authority = authority(port);
            var file = authorities().authorities(port);
            var bundle = new ByteArrayOutputStream();
            for (var trusted : PemFiles.certificates(file)) {
                var each = new X509CertificateHolder(trusted.getEncoded());
                if (each.equals(authority.certificate())) {
                    each = authority.renew(each, validity);
                }
                bundle.write(PemFiles.pem("CERTIFICATE", each.getEncoded()));
            }
            PemFiles.writeCertificates(file, bundle.toByteArray());
        }
    }

    /// The directories of all members, and then of all clients.
    public List<TlsDirectory> issued() throws IOException {
        var found = new ArrayList<TlsDirectory>();
        for (var parent : List.of(member("").path(), client("").path())) {
            if (Files.isDirectory(parent)) {
                try (var children = Files.list(parent)) {
                    children.sorted()
                            .map(TlsDirectory::new)
                            .filter(directory -> !ports(directory).isEmpty())
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    /// The ports for which a directory has a certificate.
    static List<Port> ports(TlsDirectory directory) {
        return List.of(Port.values()).stream()
                .filter(port -> Files.exists(directory.own(port).certificate()))
                .toList();
    }

    /// No certificate outlives its CA.
    private Validity validity(CertificateAuthority authority, int days) {
        if (!authority.expiry().isAfter(now)) {
            throw CommandLineFailure.failed("the CA expired at " + authority.expiry())
                    .hint("Renew it with 'balsa tls renew --ca'.");
        }
        var wanted = Validity.of(now, days);
        return new Validity(
                wanted.start(), Collections.min(List.of(wanted.end(), authority.expiry())));
    }

    /// The file may list other CAs as well, which are trusted but sign nothing.
    CertificateAuthority authority(Port port) throws IOException, GeneralSecurityException {
        if (!exists()) {
            throw CommandLineFailure.failed(root + " has no CA")
                    .hint("Create one with 'balsa tls init', or choose another --dir.");
        }
        var key = PemFiles.key(keyFile(port));
        var file = authorities().authorities(port);
        for (var certificate : PemFiles.certificates(file)) {
            if (certificate.getPublicKey().equals(Pem.publicKeyOf(key))) {
                return new CertificateAuthority(
                        new X509CertificateHolder(certificate.getEncoded()), key);
            }
        }
        throw new IOException("%s has no certificate for %s".formatted(file, keyFile(port)));
    }

    private void copyAuthorities(Port port, TlsDirectory to) throws IOException {
        var trusted = Files.readAllBytes(authorities().authorities(port));
        PemFiles.writeCertificates(to.authorities(port), trusted);
    }

    private Path keyFile(Port port) {
        return authorities().path().resolve(port.file("ca-key.pem"));
    }

    /// A member or a client that gets certificates.
    ///
    /// @param name the common name, and the name of its directory
    /// @param hosts the host names and IP addresses of a member; empty for a client
    public record Subject(String name, List<String> hosts) {
        /// RFC 5280 limits a common name to 64 characters.
        private static final Pattern NAME = Pattern.compile("\\w[\\w.@-]{0,63}");

        /// The last label is not a number, so that a mistyped IP address is no host name.
        private static final Pattern HOST_NAME =
                Pattern.compile("(?=.{1,253}$)(\\*\\.)?([\\w-]{1,63}\\.)*(?!\\d+$)[\\w-]{1,63}");

        private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

        /// Validates the names.
        ///
        /// @throws CommandLineFailure if the name or a host is invalid
        public Subject {
            if (!NAME.matcher(name).matches()) {
                throw CommandLineFailure.usage(
                        "\"%s\" is not a valid name: use up to 64 letters, digits and _.@-"
                                .formatted(name));
            }
            for (var host : hosts) {
                if (!IPAddress.isValid(host) && !HOST_NAME.matcher(host).matches()) {
                    throw CommandLineFailure.usage(
                            "\"%s\" is not a host name or an IP address: omit any scheme and port"
                                    .formatted(host));
                }
            }
        }

        /// Parses `NAME=HOST,…`, or `NAME` for a member whose name is its host. Adds the loopback
        /// addresses, for commands that run on the member's machine.
        public static Subject member(String text) {
            var parts = text.split("=", 2);
            var given = Stream.of(parts[parts.length - 1].split(",", -1));
            return new Subject(
                    parts[0], Stream.concat(given, LOOPBACK.stream()).distinct().toList());
        }

        /// A client that authenticates as `user`.
        static Subject client(String user) {
            return new Subject(user, List.of());
        }

        boolean isMember() {
            return !hosts.isEmpty();
        }

        GeneralName[] alternativeNames() {
            return hosts.stream()
                    .map(host ->
                            new GeneralName(
                                    IPAddress.isValid(host)
                                            ? GeneralName.iPAddress
                                            : GeneralName.dNSName,
                                    host))
                    .toArray(GeneralName[]::new);
        }
    }

    /// Reads and writes certificates and keys. Files are replaced atomically, because running
    /// members read them.
    static final class PemFiles {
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
        private static void write(Path file, byte[] content, String permissions)
                throws IOException {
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
}
