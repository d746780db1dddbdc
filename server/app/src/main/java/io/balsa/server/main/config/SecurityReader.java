package io.balsa.server.main.config;

import static io.balsa.server.main.config.Settings.ADMIN_CERT_AUTH;
import static io.balsa.server.main.config.Settings.ADMIN_TOKEN_FILE;
import static io.balsa.server.main.config.Settings.ALLOWED_HOSTS;
import static io.balsa.server.main.config.Settings.ALLOWED_NAMES;
import static io.balsa.server.main.config.Settings.AS_ETCD;
import static io.balsa.server.main.config.Settings.AUTO_TLS;
import static io.balsa.server.main.config.Settings.AUTO_TLS_DAYS;
import static io.balsa.server.main.config.Settings.AUTO_TLS_DIR;
import static io.balsa.server.main.config.Settings.BCRYPT_COST;
import static io.balsa.server.main.config.Settings.CA_FILE;
import static io.balsa.server.main.config.Settings.CERT_FILE;
import static io.balsa.server.main.config.Settings.CIPHER_SUITES;
import static io.balsa.server.main.config.Settings.CLIENT_CERT_AUTH;
import static io.balsa.server.main.config.Settings.CRL_FILE;
import static io.balsa.server.main.config.Settings.JWT_PRIVATE_KEY_FILE;
import static io.balsa.server.main.config.Settings.JWT_PUBLIC_KEY_FILE;
import static io.balsa.server.main.config.Settings.KEY_FILE;
import static io.balsa.server.main.config.Settings.OUTBOUND_CERT_FILE;
import static io.balsa.server.main.config.Settings.OUTBOUND_KEY_FILE;
import static io.balsa.server.main.config.Settings.PEER_ALLOWED_HOSTS;
import static io.balsa.server.main.config.Settings.PEER_ALLOWED_NAMES;
import static io.balsa.server.main.config.Settings.PEER_AUTO_TLS;
import static io.balsa.server.main.config.Settings.PEER_CA_FILE;
import static io.balsa.server.main.config.Settings.PEER_CERT_FILE;
import static io.balsa.server.main.config.Settings.PEER_CRL_FILE;
import static io.balsa.server.main.config.Settings.PEER_KEY_FILE;
import static io.balsa.server.main.config.Settings.PEER_VERIFY;
import static io.balsa.server.main.config.Settings.ROOT_PASSWORD_FILE;
import static io.balsa.server.main.config.Settings.SECRET_FILE;
import static io.balsa.server.main.config.Settings.TLS_DIR;
import static io.balsa.server.main.config.Settings.TLS_VERSIONS;
import static io.balsa.server.main.config.Settings.TOKEN_KIND;
import static io.balsa.server.main.config.Settings.TOKEN_TTL;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.balsa.raft.peer.SharedSecret;
import io.balsa.server.kernel.auth.JwtKeys;
import io.balsa.server.kernel.auth.JwtKeys.Method;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.auth.UserTokens.TokenSettings;
import io.balsa.server.main.config.ServerConfig.ClientTls;
import io.balsa.server.main.config.ServerConfig.Security;
import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;
import io.balsa.server.main.process.TlsDirectory;
import io.balsa.server.main.process.TlsDirectory.Port;
import io.balsa.server.setting.Setting;
import io.balsa.tls.Pem;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsFiles.CertificateAndKey;
import io.balsa.tls.TlsPolicy;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.TlsPolicy.Version;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Reads and checks the files that the settings for TLS, tokens and secrets name. A restriction
/// that would have no effect is an error.
final class SecurityReader {
    private static final TlsSection CLIENT =
            new TlsSection(
                    Port.CLIENT,
                    CERT_FILE,
                    KEY_FILE,
                    CA_FILE,
                    AUTO_TLS,
                    CRL_FILE,
                    ALLOWED_NAMES,
                    ALLOWED_HOSTS);
    private static final TlsSection PEER =
            new TlsSection(
                    Port.PEER,
                    PEER_CERT_FILE,
                    PEER_KEY_FILE,
                    PEER_CA_FILE,
                    PEER_AUTO_TLS,
                    PEER_CRL_FILE,
                    PEER_ALLOWED_NAMES,
                    PEER_ALLOWED_HOSTS);

    private final Values values;

    /// The settings that each port has.
    private record TlsSection(
            Port port,
            Setting<Path> certificate,
            Setting<Path> key,
            Setting<Path> authorities,
            Setting<Boolean> auto,
            Setting<Path> revocations,
            Setting<List<String>> names,
            Setting<List<String>> hosts) {}

    private interface KeyParser<K> {
        K parse(byte[] content) throws InvalidKeySpecException;
    }

    SecurityReader(Values values) {
        this.values = values;
    }

    Security read(Path dataDirectory) {
        var directory = values.find(TLS_DIR);
        values.derive(CLIENT_CERT_AUTH, directory != null);
        // With a token, not every client of the CA should be an administrator.
        values.derive(ADMIN_CERT_AUTH, directory != null && !values.has(ADMIN_TOKEN_FILE));
        if (directory != null) {
            deriveFiles(CLIENT, new TlsDirectory(directory));
            deriveFiles(PEER, new TlsDirectory(directory));
            checkIsOfAMember(new TlsDirectory(directory));
        }
        var protocols = protocols();
        return new Security(
                clients(protocols, dataDirectory),
                peers(protocols),
                secret(),
                adminToken(),
                rootPassword(),
                values.get(BCRYPT_COST),
                new TokenSettings(values.get(TOKEN_TTL), jwtKeys()));
    }

    // ---- TLS ----

    /// The commands for clients read the same variable.
    private void checkIsOfAMember(TlsDirectory directory) {
        if (Files.exists(directory.own(Port.CLIENT).key())
                && directory.own(Port.PEER).key().equals(values.find(PEER_KEY_FILE))
                && Files.notExists(directory.own(Port.PEER).key())) {
            values.reject(
                    TLS_DIR,
                    directory.path()
                            + " is a client's directory: give a member's with --tls-dir,"
                            + " or unset BALSA_TLS_DIR");
        }
    }

    private void deriveFiles(TlsSection section, TlsDirectory directory) {
        values.derive(
                section.certificate, directory.own(section.port).certificate().toString(), TLS_DIR);
        values.derive(section.key, directory.own(section.port).key().toString(), TLS_DIR);
        values.derive(section.authorities, directory.authorities(section.port).toString(), TLS_DIR);
    }

    private Protocols protocols() {
        var versions = values.get(TLS_VERSIONS);
        var suites = values.get(CIPHER_SUITES);
        expectUnset(
                CIPHER_SUITES,
                !versions.contains("1.2") && !suites.isEmpty(),
                "on TLS 1.3: add 1.2 to tls.versions");
        return new Protocols(
                versions.contains("1.2") ? Version.TLS_1_2 : Version.TLS_1_3,
                versions.contains("1.3") ? Version.TLS_1_3 : Version.TLS_1_2,
                suites);
    }

    /// Null for plaintext.
    private @Nullable ClientTls clients(Protocols protocols, Path dataDirectory) {
        var files = files(CLIENT, protocols, Verification.MUTUAL);
        var hasTls = files.own() != null || values.get(AUTO_TLS);
        var verifies = Stream.of(CLIENT_CERT_AUTH, ADMIN_CERT_AUTH).filter(values::get).toList();
        if (!hasTls || files.authorities() == null) {
            verifies.forEach(key ->
                    values.reject(
                            key,
                            key
                                    + " needs tls.cert_file, tls.key_file and tls.trusted_ca_file:"
                                    + " client certificates require TLS and a CA to verify them"));
        }
        if (!hasTls) {
            expectPlaintext(CLIENT);
            return null;
        }
        if (verifies.isEmpty()) {
            expectNoRestriction(CLIENT, "without tls.client_cert_auth = true: set that too");
        }
        check(CLIENT, files);
        if (files.own() != null) {
            return new ClientTls(files, values.get(CLIENT_CERT_AUTH), null);
        }
        var directory =
                requireNonNullElse(
                        values.find(AUTO_TLS_DIR), dataDirectory.resolve("fixtures/client"));
        var generated =
                new CertificateAndKey(directory.resolve("cert.pem"), directory.resolve("key.pem"));
        return new ClientTls(
                new TlsFiles(generated, files.authorities())
                        .withRevocations(files.revocations())
                        .with(files.policy()),
                values.get(CLIENT_CERT_AUTH),
                Duration.ofDays(values.get(AUTO_TLS_DAYS)));
    }

    /// Null for plaintext.
    private @Nullable TlsFiles peers(Protocols protocols) {
        var isAuto = values.get(PEER_AUTO_TLS) && values.find(PEER_CERT_FILE) == null;
        values.derive(PEER_VERIFY, isAuto ? "none" : "mutual");
        var verification = values.get(PEER_VERIFY);
        var files =
                files(PEER, protocols, verification)
                        .withOutbound(pair(OUTBOUND_CERT_FILE, OUTBOUND_KEY_FILE))
                        .asPeer();
        if (files.own() == null && !isAuto) {
            expectUnset(
                    OUTBOUND_CERT_FILE,
                    files.outbound() != null,
                    "without peer_tls.cert_file: set that too");
            expectPlaintext(PEER);
            return null;
        }
        if (verification == Verification.NONE) {
            var why = "with peer_tls.auto or peer_tls.verify = \"none\": change that";
            expectUnset(PEER_CA_FILE, files.authorities() != null, why);
            expectNoRestriction(PEER, why);
        } else if (isAuto) {
            values.reject(
                    PEER_VERIFY,
                    "peer_tls.verify must be \"none\" with peer_tls.auto: members cannot"
                            + " verify each other's generated certificates");
        } else if (files.authorities() == null) {
            values.reject(
                    PEER_CERT_FILE,
                    "peer_tls.trusted_ca_file is missing: peers use mutual TLS, so specify"
                            + " the CA that signs their certificates");
        }
        check(PEER, files);
        return files;
    }

    private TlsFiles files(TlsSection section, Protocols protocols, Verification verification) {
        var own = pair(section.certificate, section.key);
        expectUnset(
                section.auto,
                values.get(section.auto) && own != null,
                "with %s: remove that".formatted(section.certificate));
        var names = new AllowedNames(values.get(section.names), values.get(section.hosts));
        return new TlsFiles(own, values.find(section.authorities))
                .withRevocations(values.find(section.revocations))
                .with(new TlsPolicy(protocols, names, verification, !values.get(AS_ETCD)));
    }

    /// Null unless both are set.
    private @Nullable CertificateAndKey pair(Setting<Path> certificateFile, Setting<Path> keyFile) {
        var certificate = values.find(certificateFile);
        var key = values.find(keyFile);
        if ((certificate == null) != (key == null)) {
            values.reject(
                    certificate == null ? keyFile : certificateFile,
                    "%s and %s must be set together".formatted(certificateFile, keyFile));
        }
        return certificate == null || key == null ? null : new CertificateAndKey(certificate, key);
    }

    private void expectPlaintext(TlsSection section) {
        var why = "without %s and %s: set those too".formatted(section.certificate, section.key);
        expectUnset(section.authorities, values.find(section.authorities) != null, why);
        expectNoRestriction(section, why);
    }

    private void expectNoRestriction(TlsSection section, String why) {
        expectUnset(section.revocations, values.find(section.revocations) != null, why);
        expectUnset(section.names, !values.get(section.names).isEmpty(), why);
        expectUnset(section.hosts, !values.get(section.hosts).isEmpty(), why);
    }

    private void expectUnset(Setting<?> setting, boolean isSet, String why) {
        if (isSet) {
            values.reject(setting, "%s has no effect %s, or remove it".formatted(setting, why));
        }
    }

    private void check(TlsSection section, TlsFiles files) {
        try {
            files.check();
        } catch (TlsException invalid) {
            var file =
                    switch (invalid.part()) {
                        case CERTIFICATE -> section.certificate;
                        case KEY -> section.key;
                        case OUTBOUND_CERTIFICATE -> OUTBOUND_CERT_FILE;
                        case OUTBOUND_KEY -> OUTBOUND_KEY_FILE;
                        case AUTHORITIES -> section.authorities;
                        case REVOCATIONS -> section.revocations;
                    };
            reject(values.has(file) || !values.has(TLS_DIR) ? file : TLS_DIR, invalid.getMessage());
        }
    }

    // ---- Secrets ----

    private @Nullable SharedSecret secret() {
        var path = values.find(SECRET_FILE);
        try {
            return path == null ? null : SharedSecret.read(path);
        } catch (IOException unusable) {
            reject(SECRET_FILE, unusable.getMessage());
            return null;
        }
    }

    private RootPassword.@Nullable Secret rootPassword() {
        return read(
                ROOT_PASSWORD_FILE,
                content -> {
                    var password = new String(content, UTF_8).lines().findFirst().orElse("");
                    if (password.isEmpty()) {
                        throw new InvalidKeySpecException("has no password in its first line");
                    }
                    if (!Passwords.fits(password)) {
                        throw new InvalidKeySpecException(
                                "has a password of more than %d bytes"
                                        .formatted(Passwords.BYTES_MAX));
                    }
                    return new RootPassword.Secret(password);
                });
    }

    private @Nullable TokenFile adminToken() {
        var path = values.find(ADMIN_TOKEN_FILE);
        if (path == null) {
            return null;
        }
        try {
            var file = new TokenFile(path);
            file.check();
            return file;
        } catch (TokenFile.UnusableException unusable) {
            reject(ADMIN_TOKEN_FILE, unusable.getMessage());
            return null;
        }
    }

    /// Null for simple tokens.
    private @Nullable JwtKeys jwtKeys() {
        var kind = values.get(TOKEN_KIND);
        if (kind.equals("simple")) {
            Stream.of(JWT_PRIVATE_KEY_FILE, JWT_PUBLIC_KEY_FILE)
                    .forEach(key ->
                            expectUnset(
                                    key,
                                    values.has(key),
                                    "on simple tokens: set auth.token to a signing method"));
            return null;
        }
        var method = Method.valueOf(kind.toUpperCase(Locale.ROOT));
        if (!values.has(JWT_PRIVATE_KEY_FILE)
                && (method.isSymmetric() || !values.has(JWT_PUBLIC_KEY_FILE))) {
            values.reject(
                    TOKEN_KIND,
                    "auth.token = \"%s\" needs a key: set %s"
                            .formatted(kind, JWT_PRIVATE_KEY_FILE));
            return null;
        }
        return method.isSymmetric()
                ? read(JWT_PRIVATE_KEY_FILE, secret -> JwtKeys.of(method, secret))
                : asymmetric(method);
    }

    private @Nullable JwtKeys asymmetric(Method method) {
        PrivateKey signing = read(JWT_PRIVATE_KEY_FILE, Pem::privateKey);
        PublicKey given = read(JWT_PUBLIC_KEY_FILE, Pem::publicKey);
        var verifying =
                signing == null ? given : read(JWT_PRIVATE_KEY_FILE, _ -> Pem.publicKeyOf(signing));
        if (verifying == null) {
            return null;
        }
        if (given != null && !given.equals(verifying)) {
            values.reject(
                    JWT_PUBLIC_KEY_FILE,
                    "%s does not belong to %s: correct it, or remove it"
                            .formatted(JWT_PUBLIC_KEY_FILE, JWT_PRIVATE_KEY_FILE));
        }
        try {
            return JwtKeys.of(method, verifying, signing);
        } catch (InvalidKeyException unsuitable) {
            reject(TOKEN_KIND, unsuitable.getMessage());
            return null;
        }
    }

    /// Null if the setting is missing or has an error.
    private <K> @Nullable K read(Setting<Path> setting, KeyParser<K> parser) {
        var file = values.find(setting);
        if (file == null) {
            return null;
        }
        try {
            var content = Files.readAllBytes(file);
            if (content.length == 0) {
                throw new InvalidKeySpecException("is empty");
            }
            return parser.parse(content);
        } catch (IOException _) {
            reject(setting, "cannot read %s: check its path and permissions".formatted(file));
        } catch (InvalidKeySpecException invalid) {
            reject(setting, file + " " + invalid.getMessage());
        }
        return null;
    }

    private void reject(Setting<?> setting, @Nullable String problem) {
        values.reject(setting, setting + ": " + problem);
    }
}
