/// The transport between members over TCP.
module io.balsa.raft.tcp {
    requires transitive io.balsa.raft.transport;
    requires static transitive org.jspecify;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;

    exports io.balsa.raft.tcp;
}
