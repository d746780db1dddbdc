package io.balsa.cli.member;

import io.balsa.cli.member.ConnectionSource.ConnectionSetting;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Collects the settings of a connection from flags, `BALSA_…` variables, `ETCDCTL_…` variables and
/// a context, in that order.
public final class ConnectionOptions {
    /// The prefix of etcdctl's variables.
    public static final String ETCDCTL = "ETCDCTL_";

    @Mixin private ConnectionFlags flags = new ConnectionFlags();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Connect with these saved settings: see 'balsa context'.")
    private @Nullable String context;

    /// The settings in this process's environment.
    public ConnectionSettings settings() {
        return settings(System.getenv());
    }

    /// The settings in an environment.
    public ConnectionSettings settings(Map<String, String> environment) {
        var sources = new ArrayList<>(List.of(flags.source()));
        var balsa = ConnectionSource.ofVariables("BALSA_", environment);
        if (context != null) {
            // As a flag, it takes precedence: no variable may redirect it to another cluster.
            sources.add(ContextFile.read(environment).context(context));
            sources.add(balsa.password());
        } else {
            sources.addAll(List.of(balsa, ConnectionSource.ofVariables(ETCDCTL, environment)));
            // The credentials of a context are not for the endpoints of another source.
            if (sources.stream().noneMatch(source -> source.has(ConnectionSetting.ENDPOINTS))) {
                var file = ContextFile.read(environment);
                file.current().map(file::context).ifPresent(sources::add);
            }
        }
        return new ConnectionSettings(sources);
    }

    /// The flags for endpoints, certificates and the user. The names are those of etcdctl.
    public static final class ConnectionFlags {
        @Option(
                names = {"-e", "--endpoints"},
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
}
