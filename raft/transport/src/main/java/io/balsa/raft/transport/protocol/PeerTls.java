package io.balsa.raft.transport.protocol;

import io.balsa.tls.Credentials;
import io.balsa.tls.netty.NettyTls;
import io.netty.handler.ssl.ClientAuth;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// TLS between members. Both sides show a certificate.
///
/// @param dialling for connections to other members; the protocol must check that the certificate
///   is valid for the host name
/// @param listening for accepted connections; the transport adds it
public record PeerTls(NettyTls dialling, NettyTls listening) {
    /// Null if members do not use TLS.
    public static @Nullable PeerTls of(@Nullable Credentials credentials, List<String> spoken) {
        return credentials == null
                ? null
                : new PeerTls(
                        NettyTls.forClient(credentials, spoken),
                        NettyTls.forServer(credentials, ClientAuth.REQUIRE, spoken));
    }
}
