/// The contracts that clients speak with Balsa, and the classes made from them.
module io.balsa.wire {
    requires transitive com.google.protobuf;
    requires transitive io.grpc;
    requires transitive io.grpc.stub;
    requires com.google.common; // In the stubs that gRPC makes, which the client does not use.
    requires io.grpc.protobuf;

    exports io.balsa.wire.etcd;
    exports io.balsa.wire.v1;
}
