package io.balsa.client;

import com.google.protobuf.ByteString;

import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.RetryPolicy;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.ResourceFuture;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.grpc.MethodDescriptor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Asynchronous lease operations. Keys attached to a lease are deleted when it expires or is
/// revoked.
///
/// Thread-safe. Every future completes within the timeout, with the response or a [CallFailure], on
/// a thread that may block.
public final class AsyncLeases {
    private static final long SECOND_MILLIS = 1_000;

    private final CallContext callContext;
    private final LeaseRenewals renewals;
    private final Duration time;

    AsyncLeases(CallContext callContext, LeaseRenewals renewals, Duration time) {
        this.callContext = callContext;
        this.renewals = renewals;
        this.time = time;
    }

    /// A copy with a different timeout per call.
    public AsyncLeases withTimeout(Duration timeout) {
        return new AsyncLeases(callContext, renewals, timeout);
    }

    /// Grants a lease without keeping it alive. If a response is lost, the client retries, which
    /// may leave an unused lease that later expires.
    ///
    /// @param ttl the time to live, in whole milliseconds; etcd rounds it up to seconds. The server
    ///   may grant more: see the response
    /// @throws IllegalArgumentException if `ttl` is shorter than a millisecond
    public CompletableFuture<LeaseStatus> grant(Duration ttl) {
        var millis = ttl.toMillis();
        if (millis < 1) {
            throw new IllegalArgumentException(
                    "invalid TTL %s: must be at least 1 ms".formatted(ttl));
        }
        return callContext.inMillis(
                () ->
                        call(
                                        LeaseServiceGrpc.getGrantMethod(),
                                        GrantLeaseRequest.newBuilder().setTtlMs(millis).build(),
                                        RetryPolicy.ONCE)
                                .thenApply(lease -> granted(lease.getId(), lease.getTtlMs())),
                () ->
                        call(
                                        LeaseGrpc.getLeaseGrantMethod(),
                                        LeaseGrantRequest.newBuilder()
                                                .setTTL((millis - 1) / SECOND_MILLIS + 1)
                                                .build(),
                                        RetryPolicy.ONCE)
                                .thenApply(lease ->
                                        granted(lease.getID(), lease.getTTL() * SECOND_MILLIS)));
    }

    private static LeaseStatus granted(long id, long ttlMillis) {
        var ttl = Duration.ofMillis(ttlMillis);
        return new LeaseStatus(id, ttl, ttl, List.of());
    }

    /// Grants a lease and keeps it alive until it is closed or lost. Closing the client revokes it.
    ///
    /// @param ttl how long its keys outlive this process. It must be longer than a leader election,
    ///   or the lease may expire during a failover
    /// @param listener notified of state changes. It may block: it then misses intermediate states,
    ///   but never the latest. See [Listenable]
    public CompletableFuture<KeptLease> keepAlive(Duration ttl, Consumer<LeaseState> listener) {
        var start = runtime().nanoTime();
        var kept =
                grant(ttl)
                        .thenCompose(granted -> {
                            var lease =
                                    new KeptLease(
                                            granted.id(), granted.ttl(), this, time, listener);
                            if (runtime().nanoTime() - start < granted.ttl().toNanos() / 3) {
                                // The lease cannot be older than the request.
                                lease.renewed(start);
                            }
                            return keepAlive(lease, true);
                        });
        return ResourceFuture.of(kept, KeptLease::stop);
    }

    /// Keeps an existing lease alive, like [#keepAlive(Duration, Consumer)]. Closing the client
    /// does not revoke it.
    public CompletableFuture<KeptLease> keepAlive(long id, Consumer<LeaseState> listener) {
        var kept =
                status(id, false)
                        .thenApply(status ->
                                status.orElseThrow(() -> LeaseRenewals.ended(id, "the cluster")))
                        .thenCompose(status ->
                                keepAlive(
                                        new KeptLease(id, status.ttl(), this, time, listener),
                                        false));
        return ResourceFuture.of(kept, KeptLease::stop);
    }

    ClientRuntime runtime() {
        return callContext.runtime();
    }

    private CompletableFuture<KeptLease> keepAlive(KeptLease lease, boolean isGranted) {
        return runtime().enter(() -> renewals.add(lease, isGranted));
    }

    /// Revokes a lease and deletes its keys. Fails with [FailureReason#NOT_FOUND] if the lease does
    /// not exist.
    public CompletableFuture<Void> revoke(long id) {
        var request = LeaseRevokeRequest.newBuilder().setID(id).build();
        var revocation = call(LeaseGrpc.getLeaseRevokeMethod(), request, RetryPolicy.ONCE);
        renewals.finishBeforeClosing(id, revocation);
        return revocation.handle((response, thrown) -> {
            if (thrown != null && !isRevokedBefore(FailureCauses.of(thrown))) {
                throw new CompletionException(FailureCauses.of(thrown));
            }
            return null;
        });
    }

    /// Whether an earlier attempt may have revoked the lease.
    private static boolean isRevokedBefore(Throwable cause) {
        return cause instanceof CallFailure failure
                && failure.reason() == FailureReason.NOT_FOUND
                && failure.mayHaveBeenApplied();
    }

    /// Reads a lease's TTL; empty if the lease does not exist.
    ///
    /// @param withKeys whether to also list the attached keys
    public CompletableFuture<Optional<LeaseStatus>> status(long id, boolean withKeys) {
        return callContext.inMillis(
                () -> statusInMillis(id, withKeys), () -> inSeconds(id, withKeys));
    }

    private CompletableFuture<Optional<LeaseStatus>> statusInMillis(long id, boolean withKeys) {
        var request = LeaseStatusRequest.newBuilder().setId(id).setKeys(withKeys).build();
        return call(LeaseServiceGrpc.getStatusMethod(), request, RetryPolicy.READ)
                .thenApply(response -> {
                    var lease = response.getLease();
                    return response.hasLease()
                            ? Optional.of(
                                    new LeaseStatus(
                                            id,
                                            Duration.ofMillis(lease.getTtlMs()),
                                            Duration.ofMillis(lease.getRemainingMs()),
                                            keysOf(lease.getKeysList())))
                            : Optional.empty();
                });
    }

    private CompletableFuture<Optional<LeaseStatus>> inSeconds(long id, boolean withKeys) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(withKeys).build();
        return call(LeaseGrpc.getLeaseTimeToLiveMethod(), request, RetryPolicy.READ)
                .thenApply(lease ->
                        lease.getTTL() < 0
                                ? Optional.empty()
                                : Optional.of(
                                        new LeaseStatus(
                                                id,
                                                Duration.ofSeconds(lease.getGrantedTTL()),
                                                Duration.ofSeconds(lease.getTTL()),
                                                keysOf(lease.getKeysList()))));
    }

    private static List<Bytes> keysOf(List<ByteString> keys) {
        return keys.stream().map(Bytes::wrap).toList();
    }

    /// Reads the ids of all leases.
    public CompletableFuture<List<Long>> list() {
        return call(
                        LeaseGrpc.getLeaseLeasesMethod(),
                        LeaseLeasesRequest.getDefaultInstance(),
                        RetryPolicy.READ)
                .thenApply(response ->
                        response.getLeasesList().stream().map(lease -> lease.getID()).toList());
    }

    private <Q, A> CompletableFuture<A> call(
            MethodDescriptor<Q, A> method, Q request, RetryPolicy retryPolicy) {
        return callContext.call(CallRequest.anyMember(method, request, retryPolicy), time);
    }
}
