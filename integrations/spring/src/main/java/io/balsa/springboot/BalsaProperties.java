package io.balsa.springboot;

import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The application's `balsa.*` properties.
///
/// @param endpoints the members' client addresses, such as `10.0.0.1:2379`
/// @param timeout the timeout of a call, including all retries
/// @param user the user to authenticate as; null if authentication is disabled
/// @param password the password of `user`
/// @param tls TLS settings; null for plaintext
/// @param locks the settings of the `LockRegistry`
/// @param leader the leader election that the application takes part in; null for none
@ConfigurationProperties("balsa")
public record BalsaProperties(
        @DefaultValue("127.0.0.1:2379") List<String> endpoints,
        @DefaultValue("10s") Duration timeout,
        @Nullable String user,
        @DefaultValue("") String password,
        @Nullable Tls tls,
        @DefaultValue Locks locks,
        @Nullable Leader leader) {
    /// PEM files for TLS.
    ///
    /// @param caFile the trusted CA certificates; null for the JDK's defaults
    /// @param certFile the client certificate; null for none
    /// @param keyFile the private key of `certFile`
    public record Tls(@Nullable Path caFile, @Nullable Path certFile, @Nullable Path keyFile) {
        ConnectionSecurity security() {
            if ((certFile == null) != (keyFile == null)) {
                throw new IllegalArgumentException(
                        "balsa.tls.cert-file and balsa.tls.key-file must be set together");
            }
            return new ConnectionSecurity.Tls(caFile, certFile, keyFile);
        }
    }

    /// The settings of the lock registry.
    ///
    /// @param prefix the prefix of all lock names
    /// @param ttl the time until others may take over from a process that has died
    public record Locks(@DefaultValue("locks/") String prefix, @DefaultValue("15s") Duration ttl) {}

    /// A leader election.
    ///
    /// @param role the election's name, such as `reports`; each role has one leader
    public record Leader(String role) {}

    ClientOptions clientOptions() {
        var options = ClientOptions.of(endpoints.toArray(String[]::new)).withTimeout(timeout);
        if (tls != null) {
            options = options.withSecurity(tls.security());
        }
        return user == null ? options : options.withLogin(new ClientOptions.Login(user, password));
    }

    /// Omits the password.
    @Override
    public String toString() {
        return "members " + endpoints;
    }
}
