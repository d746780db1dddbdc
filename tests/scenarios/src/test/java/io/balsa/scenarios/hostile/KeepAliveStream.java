package io.balsa.scenarios.hostile;

import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A `LeaseKeepAlive` stream for one lease. Thread-safe.
final class KeepAliveStream {
    private final Queue<CompletableFuture<Long>> pending = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Long> failure = new CompletableFuture<>();
    private final LeaseKeepAliveRequest request;
    private final StreamObserver<LeaseKeepAliveRequest> requests;

    KeepAliveStream(Channel member, long lease) {
        request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        requests = LeaseGrpc.newStub(member).leaseKeepAlive(new Responses());
    }

    /// Completes with the new TTL, which is 0 if the lease has expired.
    synchronized CompletableFuture<Long> renew() {
        var ttl = new CompletableFuture<Long>();
        pending.add(ttl);
        requests.onNext(request);
        return ttl.applyToEither(failure, seconds -> seconds);
    }

    boolean hasFailed() {
        return failure.isDone();
    }

    synchronized void end() {
        requests.onCompleted();
    }

    private final class Responses implements StreamObserver<LeaseKeepAliveResponse> {
        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            pending.remove().complete(response.getTTL());
        }

        @Override
        public void onError(Throwable cause) {
            failure.completeExceptionally(cause);
        }

        @Override
        public void onCompleted() {
            onError(Status.UNAVAILABLE.withDescription("the stream ended").asException());
        }
    }
}
