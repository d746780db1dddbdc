package io.balsa.server.config;

import io.balsa.raft.transport.SharedSecret;
import io.balsa.server.config.ServerConfig.Admin;
import io.balsa.server.config.ServerConfig.Security;
import io.balsa.server.process.TokenFile;
import io.balsa.server.service.auth.RootPassword;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the `tls`, `peer_tls` and `admin` sections and the shared secret, and validates their
/// files.
final class SecurityConfigReader {
    private static final String SECRET = "cluster.secret_file";
    private static final String TOKEN = "admin.token_file";
    private static final String ROOT_PASSWORD = "auth.root_password_file";

    private final Settings settings;

    SecurityConfigReader(Settings settings) {
        this.settings = settings;
    }

    Security security(Path dataDirectory) {
        // With a token, not every client of the CA should be an administrator.
        var isUsual = TlsConfigReader.directory(settings) != null && !settings.has(TOKEN);
        var admitsCertificates = settings.flag("admin.client_cert_auth", isUsual);
        var clients = TlsConfigReader.clients(settings, dataDirectory, admitsCertificates);
        var peers = TlsConfigReader.peers(settings);
        return new Security(
                clients,
                peers,
                secret(),
                new Admin(
                        token(),
                        admitsCertificates,
                        settings.flag("admin.self_join", true),
                        rootPassword()),
                new TokenConfigReader(settings).tokens());
    }

    private @Nullable SharedSecret secret() {
        var path = settings.path(SECRET);
        try {
            return path == null ? null : SharedSecret.read(path);
        } catch (IOException unusable) {
            settings.addError(SECRET, SECRET + ": " + unusable.getMessage());
            return null;
        }
    }

    private RootPassword.@Nullable Secret rootPassword() {
        var path = settings.path(ROOT_PASSWORD);
        if (path == null) {
            return null;
        }
        var problem = "has no password in its first line";
        try {
            var password = Files.readString(path).lines().findFirst().orElse("");
            if (!password.isEmpty()) {
                return new RootPassword.Secret(password);
            }
        } catch (IOException _) {
            problem = "cannot be read: specify a text file that this user can read";
        }
        settings.addError(ROOT_PASSWORD, "%s: %s %s".formatted(ROOT_PASSWORD, path, problem));
        return null;
    }

    private @Nullable TokenFile token() {
        var path = settings.path(TOKEN);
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
