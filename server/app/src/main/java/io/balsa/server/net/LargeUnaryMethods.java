package io.balsa.server.net;

import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.v1.KVServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;

import java.util.ArrayList;
import java.util.Set;

/// The unary methods whose response may be sent through a [FrameSink].
///
/// gRPC holds back the headers of a unary call until the call ends, and fails it unless gRPC itself
/// has sent a message. So the port declares these methods as server-streaming, which is the same on
/// the wire.
public final class LargeUnaryMethods {
    private static final Set<String> NAMES =
            Set.of(
                    KVGrpc.getRangeMethod().getFullMethodName(),
                    KVGrpc.getDeleteRangeMethod().getFullMethodName(),
                    KVGrpc.getTxnMethod().getFullMethodName(),
                    KVServiceGrpc.getExecuteMethod().getFullMethodName());

    private LargeUnaryMethods() {}

    public static boolean contains(MethodDescriptor<?, ?> method) {
        return NAMES.contains(method.getFullMethodName());
    }

    /// The type of a method as its clients know it.
    public static MethodType type(MethodDescriptor<?, ?> method) {
        var declared = method.getType();
        return declared == MethodType.SERVER_STREAMING && contains(method)
                ? MethodType.UNARY
                : declared;
    }

    /// The service as the port declares it to gRPC.
    static ServerServiceDefinition redeclared(ServerServiceDefinition service) {
        var original = service.getServiceDescriptor();
        var descriptor =
                ServiceDescriptor.newBuilder(original.getName())
                        .setSchemaDescriptor(original.getSchemaDescriptor());
        var methods = new ArrayList<ServerMethodDefinition<?, ?>>();
        service.getMethods().forEach(method -> methods.add(redeclared(method)));
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        var redeclared = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(redeclared::addMethod);
        return redeclared.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> redeclared(
            ServerMethodDefinition<Q, A> method) {
        var descriptor = method.getMethodDescriptor();
        return contains(descriptor)
                ? ServerMethodDefinition.create(
                        descriptor.toBuilder().setType(MethodType.SERVER_STREAMING).build(),
                        method.getServerCallHandler())
                : method;
    }
}
