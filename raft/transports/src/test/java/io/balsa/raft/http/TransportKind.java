package io.balsa.raft.http;

import io.balsa.raft.grpc.GrpcProtocol;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;

import java.io.IOException;
import java.util.Map;

/// The protocols between members.
enum TransportKind {
    GRPC,
    HTTP,
    TCP;

    private static final PeerAddress HERE = PeerAddress.parse("127.0.0.1:0");

    SocketTransport open(
            Identity identity, Map<MemberId, PeerAddress> others, TransportOptions options)
            throws IOException {
        return SocketTransport.open(protocol(), identity, HERE, others, options);
    }

    TransportProtocol protocol() {
        return switch (this) {
            case GRPC -> new GrpcProtocol();
            case HTTP -> new HttpProtocol();
            case TCP -> new TcpProtocol();
        };
    }
}
