package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Backoff;
import io.balsa.client.ClientOptions.Limits;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.tls.CertificateNames;
import io.balsa.tls.Pem;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;

/// The options that select the endpoints and how to connect to them.
public final class ConnectionOptions {
    /// Where the members of `balsa demo` listen.
    private static final String DEFAULT = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

    /// The number of attempts that fit into the timeout of a call.
    private static final int ATTEMPTS = 3;

    private static final Duration ATTEMPT_MAX = Duration.ofSeconds(3);

    @Option(
            names = {"-e", "--endpoints"},
            split = ",",
            defaultValue = DEFAULT,
            converter = ConnectionOptions.Converter.class,
            paramLabel = "HOST:PORT",
            description =
                    "Client addresses of the members, preferably all (default: those"
                            + " of 'balsa demo').")
    private List<Endpoint> endpoints = List.of();

    @Mixin private SecurityOptions security = new SecurityOptions();

    /// In the given order; at least one.
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /// The client options for these endpoints.
    ///
    /// @param timeout the timeout of a call, including all retries
    ClientOptions clientOptions(Duration timeout) {
        var share = Duration.ofNanos(timeout.toNanos() / ATTEMPTS);
        return new ClientOptions(
                endpoints,
                timeout,
                share.compareTo(ATTEMPT_MAX) < 0 ? share : ATTEMPT_MAX,
                Backoff.DEFAULT,
                Limits.DEFAULT,
                security.security(),
                security.adminToken(),
                security.login(),
                _ -> {});
    }

    /// The user's credentials, or null.
    public @Nullable Login login() {
        return security.login();
    }

    /// The admin token, or null.
    public @Nullable AdminToken adminToken() {
        return security.adminToken();
    }

    /// The transport security settings.
    ///
    /// @throws CommandLineFailure if a file cannot be used; the message says why
    public ConnectionSecurity security() {
        return security.security();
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

    /// Reads an [Endpoint].
    public static final class Converter implements ITypeConverter<Endpoint> {
        @Override
        public Endpoint convert(String text) {
            try {
                return Endpoint.parse(text);
            } catch (IllegalArgumentException failure) {
                throw new TypeConversionException(failure.getMessage());
            }
        }
    }
}
