package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.PasswordPrompt;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.server.process.TlsDirectory;
import io.balsa.server.process.TlsDirectory.Port;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Options for TLS and the admin token. The names are those of etcdctl.
public final class SecurityOptions {
    @Option(
            names = "--tls-dir",
            paramLabel = "DIR",
            defaultValue = "${env:BALSA_TLS_DIR}",
            description =
                    "A client's directory from 'balsa tls', unless --cacert is given (default:"
                            + " BALSA_TLS_DIR).")
    private @Nullable Path directory;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "Use TLS, and verify the members' certificates with this CA bundle.")
    private @Nullable Path authorities;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "TLS client certificate; requires --key and --cacert.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key of the client certificate.")
    private @Nullable Path key;

    @Option(
            names = "--admin-token-file",
            paramLabel = "FILE",
            description = "File with the admin token, for cluster administration.")
    private @Nullable Path token;

    @Option(
            names = "--user",
            paramLabel = "NAME[:PASSWORD]",
            defaultValue = "${env:BALSA_USER}",
            description = {
                "User to authenticate as, if authentication is enabled.",
                "Without PASSWORD, uses BALSA_PASSWORD or prompts for it."
            })
    private @Nullable String user;

    /// The user, or null.
    @Nullable Login login() {
        return login(user);
    }

    /// Parses `NAME[:PASSWORD]`, and prompts for a missing password.
    ///
    /// @return null if there is no user
    public static @Nullable Login login(@Nullable String user) {
        if (user == null || user.isEmpty()) {
            return null;
        }
        var colon = user.indexOf(':');
        var name = colon < 0 ? user : user.substring(0, colon);
        if (name.isEmpty()) {
            throw CommandLineFailure.usage("--user needs a name");
        }
        var known = System.getenv("BALSA_PASSWORD");
        if (colon >= 0) {
            return new Login(name, user.substring(colon + 1));
        }
        return new Login(name, known == null ? PasswordPrompt.read("Password for " + name) : known);
    }

    /// @throws CommandLineFailure if a file cannot be used; the message says why
    ConnectionSecurity security() {
        if (directory == null || directory.toString().isEmpty() || authorities != null) {
            return security(authorities, certificate, key);
        }
        var files = new TlsDirectory(directory);
        var trusted = files.authorities(Port.CLIENT);
        if (certificate != null || key != null) {
            return security(trusted, certificate, key);
        }
        if (Files.exists(files.own(Port.PEER).certificate())) {
            throw CommandLineFailure.usage(directory + " is the directory of a member")
                    .hint("Pass a client's directory as --tls-dir, such as tls/clients/root.");
        }
        var own = files.own(Port.CLIENT);
        return security(trusted, own.certificate(), own.key());
    }

    /// The transport security for these files; plaintext if there is no CA bundle.
    ///
    /// @throws CommandLineFailure if a file cannot be used; the message says why
    public static ConnectionSecurity security(
            @Nullable Path authorities, @Nullable Path certificate, @Nullable Path key) {
        if ((certificate == null) != (key == null)) {
            throw CommandLineFailure.usage("--cert and --key must be given together");
        }
        if (authorities == null) {
            if (certificate != null) {
                throw CommandLineFailure.usage(
                        "--cert needs --cacert, the CA bundle for the members' certificates");
            }
            return new ConnectionSecurity.Plaintext();
        }
        var tls = new ConnectionSecurity.Tls(authorities, certificate, key);
        var _ = credentials(tls);
        return tls;
    }

    /// Loads the files, for connections that bypass the Java client.
    ///
    /// @throws CommandLineFailure if a file cannot be used; the message says why
    public static Credentials credentials(ConnectionSecurity.Tls tls) {
        try {
            return Credentials.loadOnce(
                    TlsFiles.ofClient(tls.authorities(), tls.certificate(), tls.key()));
        } catch (TlsException broken) {
            throw CommandLineFailure.usage(String.valueOf(broken.getMessage()));
        }
    }

    /// @throws CommandLineFailure if the file contains no token; the message says why
    @Nullable AdminToken adminToken() {
        if (token == null) {
            return null;
        }
        try {
            return new AdminToken(Files.readString(token).strip());
        } catch (IOException | IllegalArgumentException broken) {
            throw CommandLineFailure.usage(
                    "--admin-token-file: cannot read a token from %s (%s)"
                            .formatted(token, broken.getMessage()));
        }
    }
}
