package io.balsa.raft.host;

import io.balsa.raft.RaftMember;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.raft.transport.tcp.TcpProtocol;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;

/// Opens the default transport of members and hosts.
public final class TcpTransport {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);

    private TcpTransport() {}

    /// Listens on `listen` and connects to `others`. Warns if other machines can connect without
    /// authentication.
    public static SocketTransport open(
            Identity identity, PeerAddress listen, MemberAddresses others, TransportOptions options)
            throws IOException {
        if (!options.authenticatesPeers() && !isLocal(listen)) {
            LOG.warn(
                    "INSECURE: peer traffic is unauthenticated, so"
                            + " anyone who can reach {} can impersonate a member and change all"
                            + " data. Configure mutual TLS or a shared secret on all members, or"
                            + " listen on 127.0.0.1",
                    listen);
        }
        return SocketTransport.open(
                new TcpProtocol(), identity, listen, others.addresses(), options);
    }

    private static boolean isLocal(PeerAddress listen) {
        var address = new InetSocketAddress(listen.host(), listen.port()).getAddress();
        return address != null && address.isLoopbackAddress();
    }
}
