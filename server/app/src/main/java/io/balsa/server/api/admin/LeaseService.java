package io.balsa.server.api.admin;

import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.service.codec.ByteStrings;
import io.balsa.server.service.lease.Leases;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.store.StoreResult;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.GrantLeaseResponse;
import io.balsa.wire.v1.Lease;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.balsa.wire.v1.LeaseStatusResponse;
import io.grpc.BindableService;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The gRPC service for leases with millisecond TTLs.
public record LeaseService(Leases leases, V1Errors errors) {

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, LeaseServiceGrpc.getServiceDescriptor(), errors::of)
                .unary(LeaseServiceGrpc.getGrantMethod(), this::grant)
                .unary(LeaseServiceGrpc.getStatusMethod(), this::status);
    }

    private Request<GrantLeaseResponse> grant(GrantLeaseRequest request) throws StatusException {
        var id = request.getId() == 0 ? leases.newId() : request.getId();
        var ttlMillis = request.getTtlMillis();
        if (ttlMillis == 0) {
            throw errors.invalid("ttl_millis is required");
        }
        return leases.grant(id, ttlMillis < 0 ? Long.MAX_VALUE : ttlMillis)
                .map(reply ->
                        GrantLeaseResponse.newBuilder()
                                .setId(id)
                                .setTtlMillis(ttlMillis(reply).getFirst())
                                .build());
    }

    private Request<LeaseStatusResponse> status(LeaseStatusRequest request) {
        return leases.status(request.getId(), request.getKeys())
                .map(
                        found -> status(request.getId(), found.value()),
                        found -> found.value() == null || found.value().isSmall());
    }

    private static LeaseStatusResponse status(long id, Leases.@Nullable Status status) {
        if (status == null) {
            return LeaseStatusResponse.getDefaultInstance();
        }
        var lease =
                Lease.newBuilder()
                        .setId(id)
                        .setTtlMillis(status.ttlMillis())
                        .setRemainingMillis(status.remainingMillis());
        status.keys().forEach(key -> lease.addKeys(ByteStrings.string(key)));
        return LeaseStatusResponse.newBuilder().setLease(lease).build();
    }

    private static List<Long> ttlMillis(StoreResult reply) {
        return ((LeaseResult) reply.result()).ttlMillis();
    }
}
