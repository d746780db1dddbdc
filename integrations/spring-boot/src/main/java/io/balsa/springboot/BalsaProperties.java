package io.balsa.springboot;

import io.balsa.client.ClientOptions;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The properties of a program that begin with `balsa`.
///
/// @param endpoints the members, such as `10.0.0.1:2379`
/// @param timeout the time for a call, with all its attempts
/// @param user who makes the calls; null if members require none
/// @param password the password of `user`
/// @param tls protects the connections; null for none
/// @param locks the locks of the `LockRegistry`
/// @param leader an election in which the program takes part; null for none
@ConfigurationProperties("balsa")
public record BalsaProperties(
        @DefaultValue("127.0.0.1:2379") List<String> endpoints,
        @DefaultValue("10s") Duration timeout,
        @Nullable String user,
        @DefaultValue("") String password,
        @Nullable Tls tls,
        @DefaultValue Locks locks,
        @Nullable Leader leader) {
    /// Files in the PEM format.
    ///
    /// @param caFile the certificates of trusted authorities; null for the JDK's defaults
    /// @param certFile the program's own certificate; null for none
    /// @param keyFile the key of `certFile`
    public record Tls(@Nullable Path caFile, @Nullable Path certFile, @Nullable Path keyFile) {
        TlsFiles files() {
            if (certFile != null && keyFile != null) {
                return new TlsFiles(new TlsFiles.CertificateAndKey(certFile, keyFile), caFile);
            }
            if (certFile == null && keyFile == null) {
                return new TlsFiles(null, caFile);
            }
            throw new IllegalArgumentException(
                    "balsa.tls.cert-file and balsa.tls.key-file need each other");
        }
    }

    /// Where the locks are, and for how long.
    ///
    /// @param prefix the beginning of the names of all locks
    /// @param ttl the time until others may take over from a process that has died
    public record Locks(@DefaultValue("locks/") String prefix, @DefaultValue("15s") Duration ttl) {}

    /// An election.
    ///
    /// @param role what the leader does, such as `reports`; one program leads for each role
    public record Leader(String role) {}

    /// For a client without TLS.
    ClientOptions clientOptions() {
        var options = ClientOptions.of(endpoints.toArray(String[]::new)).withTimeout(timeout);
        return user == null ? options : options.withLogin(new ClientOptions.Login(user, password));
    }

    /// Does not show the password.
    @Override
    public String toString() {
        return "members " + endpoints;
    }
}
