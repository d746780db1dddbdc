package io.balsa.server.config;

import io.balsa.raft.transport.SharedSecret;
import io.balsa.server.config.ServerConfig.Admin;
import io.balsa.server.config.ServerConfig.ClientTls;
import io.balsa.server.config.ServerConfig.Security;
import io.balsa.server.process.TokenFile;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Reads the `tls`, `peer_tls` and `admin` sections and the shared secret, and validates their
/// files.
final class SecurityConfigReader {
    private static final String CLIENTS = "tls.";
    private static final String PEERS = "peer_tls.";
    private static final String CERTIFICATE = "cert_file";
    private static final String KEY = "key_file";
    private static final String AUTHORITIES = "trusted_ca_file";
    private static final String CLIENT_AUTH = "tls.client_cert_auth";
    private static final String ADMIN_AUTH = "admin.client_cert_auth";
    private static final String SECRET = "cluster.secret_file";
    private static final String TOKEN = "admin.token_file";

    private final Settings settings;

    SecurityConfigReader(Settings settings) {
        this.settings = settings;
    }

    Security security() {
        var files = files(CLIENTS);
        var demands = settings.flag(CLIENT_AUTH, false);
        var commonNameIsUser = settings.flag("tls.common_name_is_user", true);
        var peers = files(PEERS);
        if (peers != null && peers.authorities() == null) {
            settings.addError(
                    PEERS + CERTIFICATE,
                    "peer_tls.trusted_ca_file is missing: peers use mutual TLS, so"
                            + " specify the CA that signs their certificates");
        }
        var admin = new Admin(token(), settings.flag(ADMIN_AUTH, false));
        expectAuthorities(CLIENT_AUTH, demands, files);
        expectAuthorities(ADMIN_AUTH, admin.admitsCertificates(), files);
        var clients = files == null ? null : new ClientTls(files, demands, commonNameIsUser);
        return new Security(clients, peers, secret(), admin);
    }

    private void expectAuthorities(String key, boolean isOn, @Nullable TlsFiles files) {
        if (isOn && (files == null || files.authorities() == null)) {
            settings.addError(
                    key,
                    ("%s needs tls.cert_file, tls.key_file and tls.trusted_ca_file:"
                                            + " client certificates require TLS")
                                    .formatted(key)
                            + " and a CA to verify them");
        }
    }

    /// Null if no certificate is configured.
    private @Nullable TlsFiles files(String section) {
        var certificate = path(section + CERTIFICATE);
        var key = path(section + KEY);
        var authorities = path(section + AUTHORITIES);
        if (certificate == null && key == null) {
            if (authorities != null) {
                settings.addError(
                        section + AUTHORITIES,
                        ("%s%s has no effect without %s%s and %s%s: set those too, or"
                                        + " remove it")
                                .formatted(
                                        section, AUTHORITIES, section, CERTIFICATE, section, KEY));
            }
            return null;
        }
        if (certificate == null || key == null) {
            settings.addError(
                    section + (certificate == null ? KEY : CERTIFICATE),
                    "%s%s and %s%s must be set together"
                            .formatted(section, CERTIFICATE, section, KEY));
            return null;
        }
        var files =
                new TlsFiles(
                        new TlsFiles.CertificateAndKey(certificate, key),
                        authorities,
                        section.equals(PEERS));
        check(section, files);
        return files;
    }

    private void check(String section, TlsFiles files) {
        try {
            files.check();
        } catch (TlsException invalid) {
            var name =
                    switch (invalid.part()) {
                        case CERTIFICATE -> CERTIFICATE;
                        case KEY -> KEY;
                        case AUTHORITIES -> AUTHORITIES;
                    };
            settings.addError(section + name, section + name + ": " + invalid.getMessage());
        }
    }

    private @Nullable Path path(String key) {
        if (!settings.has(key)) {
            settings.recordValue(key, "");
            return null;
        }
        var text = settings.text(key, "");
        if (text.isBlank()) {
            settings.addError(key, key + " cannot be empty: specify a file, or remove the key");
            return null;
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException invalid) {
            settings.addError(
                    key, "%s is not a valid path: %s".formatted(key, invalid.getMessage()));
            return null;
        }
    }

    private @Nullable SharedSecret secret() {
        var path = path(SECRET);
        try {
            return path == null ? null : SharedSecret.read(path);
        } catch (IOException unusable) {
            settings.addError(SECRET, SECRET + ": " + unusable.getMessage());
            return null;
        }
    }

    private @Nullable TokenFile token() {
        var path = path(TOKEN);
        if (path == null) {
            return null;
        }
        try {
            var file = new TokenFile(path);
            file.check();
            return file;
        } catch (TokenFile.UnusableException unusable) {
            settings.addError(TOKEN, TOKEN + ": " + unusable.getMessage());
            return null;
        }
    }
}
