package io.balsa.cli.member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;

/// The flags for endpoints, certificates and the user. The names are those of etcdctl.
public final class ConnectionFlags {
    @Option(
            names = {"-e", "--endpoints"},
            split = ",",
            paramLabel = "HOST:PORT",
            description =
                    "Client addresses or URLs of the members, preferably all (default: those"
                            + " of 'balsa demo').")
    private List<String> endpoints = List.of();

    @Option(
            names = "--tls-dir",
            paramLabel = "DIR",
            description = "A client's directory from 'balsa tls', unless --cacert is given.")
    private @Nullable Path directory;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "Use TLS, and verify the members' certificates with this CA bundle.")
    private @Nullable Path authorities;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "TLS client certificate; requires --key.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key of the client certificate.")
    private @Nullable Path key;

    @Option(
            names = "--user",
            paramLabel = "NAME[:PASSWORD]",
            description = {
                "User to authenticate as, if authentication is enabled.",
                "The password comes from --password-file, BALSA_PASSWORD or a prompt."
            })
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File whose first line is the user's password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--admin-token-file",
            paramLabel = "FILE",
            description = "File with the admin token, for cluster administration.")
    private @Nullable Path tokenFile;

    /// The flags that were given.
    public ConnectionSource source() {
        return ConnectionSource.ofFlags("--", this::value);
    }

    private @Nullable Object value(ConnectionSetting setting) {
        return switch (setting) {
            case ENDPOINTS -> endpoints.isEmpty() ? null : String.join(",", endpoints);
            case TLS_DIR -> directory;
            case CACERT -> authorities;
            case CERT -> certificate;
            case KEY -> key;
            case USER -> user;
            case PASSWORD -> null;
            case PASSWORD_FILE -> passwordFile;
            case ADMIN_TOKEN_FILE -> tokenFile;
        };
    }
}
