/// The transport between members over gRPC.
module io.balsa.raft.grpc {
    requires transitive io.balsa.raft;
    requires static transitive org.jspecify;
    requires io.balsa.tls;
    requires io.grpc;
    requires io.grpc.netty;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;

    exports io.balsa.raft.grpc;
}
