package io.balsa.server.api.admin;

import io.balsa.kv.store.KvResult.LeaseResult;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.etcd.ByteStrings;
import io.balsa.server.service.lease.Leases;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.store.StoreAnswer;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.GrantLeaseResponse;
import io.balsa.wire.v1.Lease;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.balsa.wire.v1.LeaseStatusResponse;
import io.balsa.wire.v1.ListLeasesResponse;
import io.balsa.wire.v1.RenewLeasesRequest;
import io.balsa.wire.v1.RenewLeasesResponse;
import io.balsa.wire.v1.RevokeLeaseRequest;
import io.balsa.wire.v1.RevokeLeaseResponse;
import io.grpc.BindableService;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The gRPC service for leases. Its times are in milliseconds.
public record LeaseService(Leases leases, V1Errors errors) {
    /// The leases that one request can renew.
    static final int RENEWED_LEASES_MAX = 5_000;

    /// Requests of one stream that may wait for their renewals.
    private static final int RENEWALS_MAX = 4;

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, LeaseServiceGrpc.getServiceDescriptor(), errors::of)
                .unary(LeaseServiceGrpc.getGrantMethod(), this::grant)
                .unary(LeaseServiceGrpc.getRevokeMethod(), this::revoke)
                .eachRequest(LeaseServiceGrpc.getRenewMethod(), RENEWALS_MAX, this::renew)
                .unary(LeaseServiceGrpc.getStatusMethod(), this::status)
                .unary(LeaseServiceGrpc.getListMethod(), _ -> list());
    }

    private Request<GrantLeaseResponse> grant(GrantLeaseRequest request) throws StatusException {
        var id = request.getId() == 0 ? Leases.newId() : request.getId();
        var ttlMillis = request.getTtlMillis();
        if (ttlMillis == 0) {
            throw errors.invalid("ttl_millis is missing: say how long the lease lives");
        }
        return leases.grant(id, ttlMillis < 0 ? Long.MAX_VALUE : ttlMillis)
                .map(answer ->
                        GrantLeaseResponse.newBuilder()
                                .setId(id)
                                .setTtlMillis(ttlMillis(answer).getFirst())
                                .build());
    }

    private Request<RevokeLeaseResponse> revoke(RevokeLeaseRequest request) {
        return leases.revoke(request.getId())
                .map(answer ->
                        RevokeLeaseResponse.newBuilder()
                                .setRevision(answer.result().revision())
                                .build());
    }

    private Request<RenewLeasesResponse> renew(RenewLeasesRequest request) throws StatusException {
        if (request.getIdsCount() > RENEWED_LEASES_MAX) {
            throw errors.invalid(
                    "%d leases in a request: renew at most %d at a time"
                            .formatted(request.getIdsCount(), RENEWED_LEASES_MAX));
        }
        return leases.renew(request.getIdsList())
                .map(answer ->
                        RenewLeasesResponse.newBuilder()
                                .addAllTtlMillis(ttlMillis(answer))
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

    private Request<ListLeasesResponse> list() {
        return leases.list()
                .mapLarge(
                        found -> ListLeasesResponse.newBuilder().addAllIds(found.value()).build());
    }

    private static List<Long> ttlMillis(StoreAnswer answer) {
        return ((LeaseResult) answer.result()).ttlMillis();
    }
}
