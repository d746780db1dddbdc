package io.balsa.cli.member;

import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.ADMIN_TOKEN_FILE;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.CACERT;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.CERT;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.ENDPOINTS;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.KEY;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.PASSWORD;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.PASSWORD_FILE;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.TLS_DIR;
import static io.balsa.cli.member.ConnectionSource.ConnectionSetting.USER;

import io.balsa.cli.member.ConnectionSource.ConnectionSetting;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.Terminal.PasswordPrompt;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.server.main.process.TlsDirectory;
import io.balsa.server.main.process.TlsDirectory.Port;
import io.balsa.tls.CertificateNames;
import io.balsa.tls.Credentials;
import io.balsa.tls.Pem;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// How to connect to one cluster. Each setting comes from the first source that has it.
///
/// Every method throws a [CommandLineFailure] that names the flag, variable or context if a setting
/// is invalid.
public final class ConnectionSettings {
    /// Where the members of `balsa demo` listen.
    private static final String DEFAULT = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

    private static final String HTTP = "http://";
    private static final String HTTPS = "https://";

    /// The number of attempts that fit into the timeout of a call.
    private static final int ATTEMPTS = 3;

    private static final Duration ATTEMPT_MAX = Duration.ofSeconds(3);

    private final List<ConnectionSource> sources;

    /// Kept, so that the password is prompted for only once.
    private @Nullable Login login;

    /// @param sources in order of precedence
    public ConnectionSettings(List<ConnectionSource> sources) {
        this.sources = List.copyOf(sources);
    }

    /// These settings with other endpoints.
    ///
    /// @param flag where they are from
    public ConnectionSettings at(String flag, String endpoints) {
        var places = sources.getFirst().place();
        var first =
                new ConnectionSource(
                        setting -> setting == ENDPOINTS ? flag : places.apply(setting),
                        Map.of(ENDPOINTS, endpoints));
        return new ConnectionSettings(Stream.concat(Stream.of(first), sources.stream()).toList());
    }

    private Optional<ConnectionSource> source(ConnectionSetting setting) {
        return sources.stream().filter(source -> source.has(setting)).findFirst();
    }

    /// An empty flag gives null, and so overrides the other sources.
    private @Nullable Path path(ConnectionSetting setting) {
        var value = source(setting).map(source -> source.get(setting)).orElse("");
        return value.isEmpty() ? null : Path.of(value);
    }

    private String place(ConnectionSetting setting) {
        return source(setting).orElse(sources.getFirst()).place().apply(setting);
    }

    private List<String> urls() {
        var list = source(ENDPOINTS).map(source -> source.get(ENDPOINTS)).orElse(DEFAULT);
        return Stream.of(list.split(",", -1)).map(String::strip).toList();
    }

    /// In the given order; at least one.
    public List<Endpoint> endpoints() {
        try {
            return urls().stream()
                    .map(url -> Endpoint.parse(url.replaceAll("^https://|/$", "")))
                    .toList();
        } catch (IllegalArgumentException invalid) {
            throw CommandLineFailure.usage(place(ENDPOINTS) + ": " + invalid.getMessage());
        }
    }

    /// TLS for `https://` endpoints, and plaintext for `http://` ones. Without a scheme, TLS if
    /// there is a CA bundle.
    public ConnectionSecurity security() {
        var isHttps = urls().stream().anyMatch(url -> url.startsWith(HTTPS));
        if (urls().stream().anyMatch(url -> url.startsWith(HTTP))) {
            if (isHttps) {
                throw CommandLineFailure.usage(
                        place(ENDPOINTS) + " mixes http:// and https://: use one of them");
            }
            return new ConnectionSecurity.Plaintext();
        }
        var tls = tlsFiles();
        if (tls.authorities() == null && !isHttps) {
            if (tls.certificate() != null) {
                throw CommandLineFailure.usage(
                        "%s needs %s, the CA bundle for the members' certificates"
                                .formatted(place(CERT), place(CACERT)));
            }
            return new ConnectionSecurity.Plaintext();
        }
        var _ = credentials(tls);
        return tls;
    }

    /// A TLS directory stands for all three files, unless a CA bundle takes precedence.
    private ConnectionSecurity.Tls tlsFiles() {
        var trust = sources.stream().filter(each -> each.has(CACERT) || each.has(TLS_DIR));
        var first = trust.findFirst().orElse(sources.getFirst());
        var directory = path(TLS_DIR);
        if (directory == null || first.has(CACERT)) {
            return withIdentity(path(CACERT));
        }
        var files = new TlsDirectory(directory);
        var above = new ConnectionSettings(sources.subList(0, sources.indexOf(first) + 1));
        var explicit = above.withIdentity(files.authorities(Port.CLIENT));
        if (explicit.certificate() != null) {
            return explicit;
        }
        if (Files.exists(files.own(Port.PEER).certificate())) {
            throw CommandLineFailure.usage(directory + " is the directory of a member")
                    .hint("Pass a client's directory as --tls-dir, such as tls/clients/root.");
        }
        var own = files.own(Port.CLIENT);
        return new ConnectionSecurity.Tls(explicit.authorities(), own.certificate(), own.key());
    }

    private ConnectionSecurity.Tls withIdentity(@Nullable Path authorities) {
        var certificate = path(CERT);
        var key = path(KEY);
        if ((certificate == null) != (key == null)) {
            throw CommandLineFailure.usage(
                    "%s and %s must be given together".formatted(place(CERT), place(KEY)));
        }
        return new ConnectionSecurity.Tls(authorities, certificate, key);
    }

    /// The user's credentials, or null. Prompts for the password if no source has it.
    public @Nullable Login login() {
        var user = source(USER).map(source -> source.get(USER)).orElse("");
        if (login == null && !user.isEmpty()) {
            var name = user.split(":", 2)[0];
            if (name.isEmpty()) {
                throw CommandLineFailure.usage(place(USER) + " needs a name");
            }
            login = new Login(name, password(name));
        }
        return login;
    }

    /// The password of a source that names another user is not this user's.
    private String password(String name) {
        for (var source : sources) {
            var user = source.get(USER).split(":", 2);
            if (source.has(USER) && !user[0].equals(name)) {
                continue;
            }
            if (user.length == 2) {
                return user[1];
            }
            if (source.has(PASSWORD)) {
                return source.get(PASSWORD);
            }
            if (source.has(PASSWORD_FILE)) {
                return firstLine(source, PASSWORD_FILE);
            }
        }
        return PasswordPrompt.read("Password for " + name);
    }

    private static String firstLine(ConnectionSource source, ConnectionSetting file) {
        try {
            return Files.readString(Path.of(source.get(file))).lines().findFirst().orElse("");
        } catch (IOException unreadable) {
            throw CommandLineFailure.usage(
                    "%s: cannot read %s".formatted(source.place().apply(file), source.get(file)));
        }
    }

    /// The admin token, or null.
    public @Nullable AdminToken adminToken() {
        var file = path(ADMIN_TOKEN_FILE);
        if (file == null) {
            return null;
        }
        try {
            return new AdminToken(Files.readString(file).strip());
        } catch (IOException | IllegalArgumentException broken) {
            throw CommandLineFailure.usage(
                    "%s: cannot read a token from %s (%s)"
                            .formatted(place(ADMIN_TOKEN_FILE), file, broken.getMessage()));
        }
    }

    /// Whether the client presents a certificate that names this user.
    public boolean hasCertificateOf(String user) {
        if (!(security() instanceof ConnectionSecurity.Tls tls) || tls.certificate() == null) {
            return false;
        }
        try {
            var own = Pem.certificates(Files.readAllBytes(tls.certificate())).getFirst();
            return CertificateNames.of(own).commonNames().equals(List.of(user));
        } catch (IOException | CertificateException unreadable) {
            throw CommandLineFailure.failed("cannot read " + tls.certificate(), unreadable);
        }
    }

    /// The options of a Java client.
    ///
    /// @param timeout the timeout of a call, including all retries
    ClientOptions clientOptions(Duration timeout) {
        var share = Duration.ofNanos(timeout.toNanos() / ATTEMPTS);
        return ClientOptions.of(endpoints())
                .withTimeout(timeout)
                .withAttemptTimeout(share.compareTo(ATTEMPT_MAX) < 0 ? share : ATTEMPT_MAX)
                .withSecurity(security())
                .withAdminToken(adminToken())
                .withLogin(login());
    }

    /// Loads the files of a client.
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
}
