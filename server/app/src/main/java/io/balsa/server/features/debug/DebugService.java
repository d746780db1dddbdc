package io.balsa.server.features.debug;

import com.google.protobuf.UnsafeByteOperations;

import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.wire.v1.CollectRequest;
import io.balsa.wire.v1.CollectResponse;
import io.balsa.wire.v1.CollectWithPasswordRequest;
import io.balsa.wire.v1.DebugServiceGrpc;
import io.grpc.BindableService;
import io.grpc.Status;

import java.time.Duration;
import java.util.Map;

/// The gRPC service behind `balsa debug`.
public record DebugService(DebugRequests requests) {
    private static final Status REJECTED =
            Status.UNAUTHENTICATED.withDescription(
                    "wrong user or password, or the user does not have the role root");

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, DebugServiceGrpc.getServiceDescriptor())
                .unary(
                        DebugServiceGrpc.getCollectMethod(),
                        request -> requests.collect(profile(request)).map(DebugService::response))
                .unary(DebugServiceGrpc.getCollectWithPasswordMethod(), this::withPassword);
    }

    private Request<CollectResponse> withPassword(CollectWithPasswordRequest request) {
        var profile = profile(request.getRequest());
        return requests.collectAs(request.getUser(), request.getPassword(), profile)
                .map(files -> response(files.orElseThrow(REJECTED::asException)));
    }

    private static Duration profile(CollectRequest request) {
        return Duration.ofMillis(Integer.toUnsignedLong(request.getProfileMs()));
    }

    private static CollectResponse response(Map<String, byte[]> files) {
        var response = CollectResponse.newBuilder();
        files.forEach(
                (name, bytes) -> response.putFiles(name, UnsafeByteOperations.unsafeWrap(bytes)));
        return response.build();
    }
}
