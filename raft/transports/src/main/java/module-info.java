/// The transports between members over gRPC and HTTP/1.1.
module io.balsa.raft.transports {
    requires transitive io.balsa.raft;
    requires static transitive org.jspecify;
    requires io.balsa.tls;
    requires io.grpc;
    requires io.grpc.netty;
    requires transitive io.netty.buffer;
    requires io.netty.codec;
    requires transitive io.netty.codec.http;
    requires io.netty.common;
    requires io.netty.handler;
    requires transitive io.netty.transport;

    exports io.balsa.raft.grpc;
    exports io.balsa.raft.http;
}
