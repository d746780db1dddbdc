/// The transport between members over HTTP/1.1.
module io.balsa.raft.http {
    requires transitive io.balsa.raft;
    requires static transitive org.jspecify;
    requires io.balsa.tls;
    requires transitive io.netty.buffer;
    requires io.netty.codec;
    requires transitive io.netty.codec.http;
    requires io.netty.common;
    requires io.netty.handler;
    requires transitive io.netty.transport;

    exports io.balsa.raft.http;
}
