/// The Java client. `io.balsa.client` is the package to start with.
@SuppressWarnings("module") // The simulator and the embedded server are compiled later.
module io.balsa.client {
    requires com.google.gson;
    requires com.google.protobuf;
    requires io.balsa.tls;
    requires io.balsa.wire;
    requires io.grpc;
    requires static com.google
            .errorprone
            .annotations; // The compiler needs them to read gRPC's classes.
    requires static transitive java.sql; // Only for FencedTable.
    requires static transitive org.jspecify;
    requires io.grpc.netty;
    requires io.grpc.protobuf;
    requires io.grpc.stub;
    requires io.netty.common;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;

    exports io.balsa.client;
    exports io.balsa.client.admin;
    exports io.balsa.client.recipes;
    exports io.balsa.client.users;
    exports io.balsa.client.call to
            io.balsa.embedded,
            io.balsa.simulator;
    exports io.balsa.client.internal to
            io.balsa.embedded,
            io.balsa.simulator;
}
