package io.balsa.server.api.admin;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.LeaseResponses;
import io.balsa.server.api.binding.Response;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.GrantLeaseResponse;
import io.balsa.wire.v1.Lease;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.balsa.wire.v1.LeaseStatusResponse;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The gRPC service for leases with millisecond TTLs.
///
/// @param timeoutNanos how long a client may take nothing of a large response
public record LeaseService(LeaseRequests leases, long timeoutNanos) {

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, LeaseServiceGrpc.getServiceDescriptor())
                .unary(LeaseServiceGrpc.getGrantMethod(), this::grant)
                .unaryOfAnySize(
                        LeaseServiceGrpc.getStatusMethod(),
                        (request, _) -> status(request),
                        timeoutNanos);
    }

    private Request<GrantLeaseResponse> grant(GrantLeaseRequest request) throws RequestFailure {
        var id = request.getId() == 0 ? leases.newId() : request.getId();
        var ttlMillis = request.getTtlMs();
        if (ttlMillis == 0) {
            throw RequestFailure.invalid("ttl_ms is required");
        }
        return leases.grant(id, ttlMillis < 0 ? Long.MAX_VALUE : ttlMillis)
                .map(reply ->
                        GrantLeaseResponse.newBuilder()
                                .setId(id)
                                .setTtlMs(ttlMillis(reply).getFirst())
                                .build());
    }

    private Request<Response<LeaseStatusResponse>> status(LeaseStatusRequest request) {
        var responses =
                new LeaseResponses<>(
                        found -> status(request.getId(), found.value()), LeaseService::large);
        return responses.status(leases, request.getId(), request.getKeys());
    }

    private static LazyMessage large(LeaseStatusResponse head, List<KeyValue> keys) {
        return LazyMessage.of(
                LeaseStatusResponse.getDefaultInstance(),
                LeaseStatusResponse.LEASE_FIELD_NUMBER,
                LeaseResponses.withKeys(head.getLease(), Lease.KEYS_FIELD_NUMBER, keys));
    }

    private static LeaseStatusResponse status(long id, LeaseRequests.@Nullable Status status) {
        if (status == null) {
            return LeaseStatusResponse.getDefaultInstance();
        }
        var lease =
                Lease.newBuilder()
                        .setId(id)
                        .setTtlMs(status.ttlMillis())
                        .setRemainingMs(status.remainingMillis());
        status.keys().forEach(key -> lease.addKeys(ByteStrings.string(key)));
        return LeaseStatusResponse.newBuilder().setLease(lease).build();
    }

    private static List<Long> ttlMillis(StoreResult reply) {
        return ((LeaseResult) reply.result()).ttlMillis();
    }
}
