/// Balsa's gRPC contracts and the classes generated from them.
module io.balsa.wire {
    requires transitive com.google.protobuf;
    requires transitive io.grpc;
    requires transitive io.grpc.stub;
    requires com.google.common; // For the generated stubs, which the client does not use.
    requires io.grpc.protobuf;

    exports io.balsa.wire.etcd;
    exports io.balsa.wire.v1;
}
