package io.balsa.raft.http;

import io.balsa.raft.grpc.GrpcProtocol;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.raft.transport.tcp.TcpProtocol;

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
