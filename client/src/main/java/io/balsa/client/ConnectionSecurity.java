package io.balsa.client;

import io.balsa.tls.Credentials;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;

import java.util.List;
import java.util.concurrent.Executor;

/// The transport security of a client's connections.
public sealed interface ConnectionSecurity {
    /// Not encrypted: for loopback and trusted networks.
    record Plaintext() implements ConnectionSecurity {}

    /// TLS. A member must present a certificate for the host name in its endpoint, signed by a CA
    /// in `credentials`. If `credentials` contain a client certificate, the client presents it.
    ///
    /// @param credentials must stay open as long as the client; the caller closes them
    record Tls(Credentials credentials) implements ConnectionSecurity {}

    /// No sockets: the members run in this process, embedded or simulated.
    ///
    /// @param reachesAllMembers false if every channel leads to the same member, which then
    ///   forwards requests to its peers
    record InProcess(Connector connector, boolean reachesAllMembers) implements ConnectionSecurity {
        /// Opens channels to members in this process.
        @FunctionalInterface
        public interface Connector {
            /// Opens a channel that does not retry calls.
            ///
            /// @param interceptors to be applied to every call, the last one first
            /// @param callbacks the client's threads, on which the listeners of calls may block
            ManagedChannel connect(
                    Endpoint member, List<ClientInterceptor> interceptors, Executor callbacks);
        }
    }
}
