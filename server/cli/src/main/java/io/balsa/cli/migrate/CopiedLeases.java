package io.balsa.cli.migrate;

import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.grpc.stub.StreamObserver;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The copies of etcd's leases in the new cluster. Their owners renew them only in etcd, so this
/// class renews the copies until the owners switch over.
///
/// Confined to one thread.
final class CopiedLeases {
    /// A lease is renewed after this fraction of its TTL.
    private static final double PART = 0.25;

    /// The TTL for the copy of a lease that has already expired in etcd. It lasts until the
    /// deletion of its keys is copied.
    private static final long ENDED_SECONDS = 3_600;

    private static final long TIMEOUT_SECONDS = 10;

    private final EtcdConnection source;
    private final EtcdConnection target;
    private final Map<Long, Copy> copies = new HashMap<>();

    /// @param seconds the granted TTL
    /// @param renewAt when to renew it, in nanoseconds
    private record Copy(long seconds, long renewAt) {
        /// @param left the remaining seconds, which can be far more than the granted TTL
        static Copy of(long seconds, long left) {
            var wait = left - (1 - PART) * seconds;
            return new Copy(seconds, System.nanoTime() + (long) (Math.max(0, wait) * 1e9));
        }
    }

    CopiedLeases(EtcdConnection source, EtcdConnection target) {
        this.source = source;
        this.target = target;
    }

    /// Loads the leases of the new cluster.
    void read() {
        for (var id : ids(target)) {
            var found = timeToLive(target, id);
            copies.put(id, Copy.of(found.getGrantedTTL(), found.getTTL()));
        }
    }

    /// Grants a lease in the new cluster, unless it exists already.
    void copy(long id) {
        if (id == 0 || copies.containsKey(id)) {
            return;
        }
        var original = timeToLive(source, id);
        var seconds = original.getTTL() < 0 ? ENDED_SECONDS : original.getGrantedTTL();
        if (timeToLive(target, id).getTTL() < 0) {
            var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build();
            target.call(LeaseGrpc::newBlockingStub, leases -> leases.leaseGrant(request));
        }
        copies.put(id, Copy.of(seconds, seconds));
    }

    /// Renews the leases that are due.
    void renew() {
        var now = System.nanoTime();
        renew(
                copies.entrySet().stream()
                        .filter(lease -> now - lease.getValue().renewAt() >= 0)
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private void renew(List<Long> due) {
        if (due.isEmpty()) {
            return;
        }
        var responses = new Responses(due.size());
        var requests = LeaseGrpc.newStub(target.channel()).leaseKeepAlive(responses);
        due.forEach(id -> requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build()));
        try {
            responses.all.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            requests.onCompleted();
            due.forEach(id ->
                    copies.computeIfPresent(
                            id, (_, copy) -> Copy.of(copy.seconds(), copy.seconds())));
            responses.ended.forEach(copies::remove);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException _) {
            target.leave(); // The next attempt uses the next member.
        }
    }

    /// Synchronizes the remaining leases, which no key uses, with etcd.
    void finish() {
        var wanted = ids(source);
        wanted.forEach(this::copy);
        for (var id : ids(target)) {
            if (!wanted.contains(id)) {
                var request = LeaseRevokeRequest.newBuilder().setID(id).build();
                target.call(LeaseGrpc::newBlockingStub, leases -> leases.leaseRevoke(request));
                copies.remove(id);
            }
        }
        renew(List.copyOf(copies.keySet()));
    }

    int count() {
        return copies.size();
    }

    private static Set<Long> ids(EtcdConnection cluster) {
        var request = LeaseLeasesRequest.getDefaultInstance();
        var ids = new HashSet<Long>();
        cluster.call(LeaseGrpc::newBlockingStub, leases -> leases.leaseLeases(request))
                .getLeasesList()
                .forEach(lease -> ids.add(lease.getID()));
        return ids;
    }

    private static LeaseTimeToLiveResponse timeToLive(EtcdConnection cluster, long id) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        return cluster.call(LeaseGrpc::newBlockingStub, leases -> leases.leaseTimeToLive(request));
    }

    private static final class Responses implements StreamObserver<LeaseKeepAliveResponse> {
        final CompletableFuture<Void> all = new CompletableFuture<>();
        final Set<Long> ended = new HashSet<>();
        private int missing;

        Responses(int missing) {
            this.missing = missing;
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            if (response.getTTL() <= 0) {
                ended.add(response.getID());
            }
            if (--missing == 0) {
                all.complete(null);
            }
        }

        @Override
        public void onError(Throwable failure) {
            all.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            all.complete(null);
        }
    }
}
