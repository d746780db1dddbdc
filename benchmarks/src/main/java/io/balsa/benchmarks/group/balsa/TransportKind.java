package io.balsa.benchmarks.group.balsa;

import io.balsa.raft.grpc.GrpcProtocol;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;

import java.io.IOException;
import java.util.Map;

/// The peer protocols.
public enum TransportKind {
    TCP,
    GRPC;

    private static final PeerAddress HERE = PeerAddress.parse("127.0.0.1:0");

    /// Opens the transport of `member` on a free loopback port.
    public SocketTransport open(MemberId member) throws IOException {
        var protocol =
                switch (this) {
                    case TCP -> new TcpProtocol();
                    case GRPC -> new GrpcProtocol();
                };
        return SocketTransport.open(
                protocol, new Identity(1, member), HERE, Map.of(), TransportOptions.DEFAULT);
    }
}
