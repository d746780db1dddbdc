package io.balsa.server.api.etcd;

import static io.balsa.server.kernel.codec.ByteStrings.bytes;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.lock.Locks;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.LockResponse;
import io.balsa.wire.etcd.UnlockRequest;
import io.balsa.wire.etcd.UnlockResponse;
import io.grpc.BindableService;

/// etcd's lock service.
public record EtcdLock(Locks locks, ResponseHeaders headers) {

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, LockGrpc.getServiceDescriptor(), EtcdErrors::of)
                .unary(LockGrpc.getLockMethod(), this::lock)
                .unary(LockGrpc.getUnlockMethod(), this::unlock);
    }

    private Request<LockResponse> lock(LockRequest request) {
        return locks.acquire(bytes(request.getName()), Bytes.EMPTY, request.getLease())
                .map(holder ->
                        LockResponse.newBuilder()
                                .setHeader(headers.of(holder.term(), holder.revision()))
                                .setKey(ByteStrings.string(holder.key()))
                                .build());
    }

    private Request<UnlockResponse> unlock(UnlockRequest request) {
        return locks.release(bytes(request.getKey()))
                .map(reply -> UnlockResponse.newBuilder().setHeader(headers.of(reply)).build());
    }
}
