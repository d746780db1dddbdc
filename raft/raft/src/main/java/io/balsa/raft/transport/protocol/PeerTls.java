package io.balsa.raft.transport.protocol;

import io.balsa.tls.Credentials;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.netty.NettyTls;
import io.netty.handler.ssl.ClientAuth;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// TLS between members.
///
/// @param client for outbound connections; the protocol must verify the host name
/// @param server for inbound connections; the transport installs it
public record PeerTls(NettyTls client, NettyTls server, Verification verification) {
    /// Null if members do not use TLS.
    public static @Nullable PeerTls of(@Nullable Credentials credentials, List<String> protocols) {
        if (credentials == null) {
            return null;
        }
        var verification = credentials.policy().verification();
        var clientAuth = verification.isMutual() ? ClientAuth.REQUIRE : ClientAuth.NONE;
        return new PeerTls(
                NettyTls.forClient(credentials, protocols),
                NettyTls.forServer(credentials, clientAuth, protocols),
                verification);
    }
}
