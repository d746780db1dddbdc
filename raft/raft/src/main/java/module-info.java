/// The transport between members: connections, queues and the format of messages.
module io.balsa.raft.transport {
    requires transitive com.google.protobuf;
    requires transitive io.balsa.raft;
    requires transitive io.balsa.tls;
    requires transitive io.netty.buffer;
    requires transitive io.netty.transport;
    requires static transitive org.jspecify;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport.classes.epoll;
    requires io.netty.transport.unix.common;
    requires transitive org.slf4j;

    exports io.balsa.raft.transport;
    exports io.balsa.raft.transport.v1;
    exports io.balsa.raft.transport.protocol;
    exports io.balsa.raft.transport.socket;
    exports io.balsa.raft.transport.tcp;
}
