package io.balsa.server.api.etcd;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.LeaseResponses;
import io.balsa.server.api.binding.Response;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrantResponse;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseLeasesResponse;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseRevokeResponse;
import io.balsa.wire.etcd.LeaseStatus;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// etcd's lease service. Its TTLs are in seconds.
///
/// @param timeoutNanos how long a client may take nothing of a large response
public record EtcdLease(LeaseRequests leases, ResponseHeaders headers, long timeoutNanos) {
    /// Clients renew all their leases with one stream.
    private static final int RENEWALS_MAX = 4_096;

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, LeaseGrpc.getServiceDescriptor(), EtcdErrors::of)
                .unary(LeaseGrpc.getLeaseGrantMethod(), this::grant)
                .unary(LeaseGrpc.getLeaseRevokeMethod(), this::revoke)
                .eachRequest(LeaseGrpc.getLeaseKeepAliveMethod(), RENEWALS_MAX, this::keepAlive)
                .unaryOfAnySize(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        (request, _) -> timeToLive(request),
                        timeoutNanos)
                .unary(LeaseGrpc.getLeaseLeasesMethod(), _ -> leases.list().mapLarge(this::list));
    }

    private Request<LeaseGrantResponse> grant(LeaseGrantRequest request) {
        var id = request.getID() == 0 ? leases.newId() : request.getID();
        // Rounded up, so that the lease lives for as long as the response says.
        var seconds = Math.max(request.getTTL(), seconds(leases.ttlMillisMin() + 999));
        return leases.grant(id, SECONDS.toMillis(seconds))
                .map(reply ->
                        LeaseGrantResponse.newBuilder()
                                .setHeader(headers.of(reply))
                                .setID(id)
                                .setTTL(seconds(ttlMillis(reply)))
                                .build());
    }

    private Request<LeaseRevokeResponse> revoke(LeaseRevokeRequest request) {
        return leases.revoke(request.getID())
                .map(reply ->
                        LeaseRevokeResponse.newBuilder().setHeader(headers.of(reply)).build());
    }

    private Request<LeaseKeepAliveResponse> keepAlive(LeaseKeepAliveRequest request) {
        return leases.renew(List.of(request.getID()))
                .map(reply ->
                        LeaseKeepAliveResponse.newBuilder()
                                .setHeader(headers.of(reply))
                                .setID(request.getID())
                                .setTTL(renewed(ttlMillis(reply)))
                                .build());
    }

    /// A TTL of 0 means expired, so a sub-second TTL is reported as 1.
    private static long renewed(long ttlMillis) {
        return ttlMillis > 0 ? Math.max(1, seconds(ttlMillis)) : 0;
    }

    private Request<Response<LeaseTimeToLiveResponse>> timeToLive(LeaseTimeToLiveRequest request) {
        var responses =
                new LeaseResponses<>(
                        found -> timeToLive(request.getID(), found),
                        (head, keys) ->
                                LeaseResponses.withKeys(
                                        head, LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, keys));
        return responses.status(leases, request.getID(), request.getKeys());
    }

    private LeaseTimeToLiveResponse timeToLive(
            long id, LeaseRequests.Found<LeaseRequests.@Nullable Status> found) {
        var response =
                LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(headers.of(found.term(), found.revision()))
                        .setID(id);
        var lease = found.value();
        if (lease == null) {
            return response.setTTL(-1).build();
        }
        lease.keys().forEach(key -> response.addKeys(ByteStrings.string(key)));
        return response.setTTL(seconds(lease.remainingMillis()))
                .setGrantedTTL(seconds(lease.ttlMillis()))
                .build();
    }

    private LeaseLeasesResponse list(LeaseRequests.Found<List<Long>> found) {
        var response =
                LeaseLeasesResponse.newBuilder()
                        .setHeader(headers.of(found.term(), found.revision()));
        found.value().forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
        return response.build();
    }

    private static long ttlMillis(StoreResult reply) {
        return ((LeaseResult) reply.result()).ttlMillis().getFirst();
    }

    private static long seconds(long millis) {
        return MILLISECONDS.toSeconds(millis);
    }
}
