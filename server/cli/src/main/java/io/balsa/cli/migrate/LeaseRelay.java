package io.balsa.cli.migrate;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.grpc.stub.ClientCalls;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.Gatherers;

/// Keeps a lease alive in the new cluster for as long as it lives in etcd. After the switch, etcd
/// still confirms renewals, so a client that has not moved yet believes that it holds its lock.
///
/// Nothing else is relayed: a lease that ends in etcd is merely no longer renewed. One thread
/// renews and another asks etcd, so that an outage of etcd lets no lease expire.
final class LeaseRelay {
    private static final int CONCURRENT_CALLS = 64;
    private static final int VISITS_PER_TTL = 3;

    private final EtcdConnection etcd;
    private final EtcdConnection balsa;

    /// The TTL in seconds of each lease that lives on both sides.
    private final Map<Long, Long> alive;

    LeaseRelay(EtcdConnection etcd, EtcdConnection balsa, Map<Long, Long> ttls) {
        this.etcd = etcd;
        this.balsa = balsa;
        this.alive = new ConcurrentHashMap<>(ttls);
    }

    /// Returns when no lease is left, or etcd has been unavailable for its timeout.
    ///
    /// @throws CommandLineFailure if Balsa is unavailable, or either cluster rejects a call
    void run() {
        var asking =
                CompletableFuture.runAsync(
                        () -> visit(() -> etcd.status().hasHeader(), this::livesInEtcd),
                        Thread::startVirtualThread);
        try {
            visit(() -> !asking.isDone(), this::renew);
        } finally {
            alive.clear();
        }
        if (asking.isCompletedExceptionally() && !etcd.isTransient(asking.exceptionNow())) {
            throw etcd.explain(asking.exceptionNow());
        }
    }

    /// Tests each lease a few times per TTL, and forgets those that fail.
    private void visit(BooleanSupplier goesOn, LongPredicate lives) {
        var visited = new HashMap<Long, Long>();
        while (!alive.isEmpty() && goesOn.getAsBoolean()) {
            var now = System.nanoTime();
            var due =
                    alive.entrySet().stream()
                            .filter(lease ->
                                    isDue(visited.get(lease.getKey()), lease.getValue(), now))
                            .map(Map.Entry::getKey)
                            .toList();
            due.forEach(id -> visited.put(id, now));
            due.stream()
                    .gather(
                            Gatherers.mapConcurrent(
                                    CONCURRENT_CALLS, id -> Map.entry(id, lives.test(id))))
                    .filter(lease -> !lease.getValue())
                    .forEach(lease -> alive.remove(lease.getKey()));
            EtcdConnection.pause();
        }
    }

    private static boolean isDue(@Nullable Long visitedNanos, long ttlSeconds, long now) {
        return visitedNanos == null
                || now - visitedNanos >= TimeUnit.SECONDS.toNanos(ttlSeconds) / VISITS_PER_TTL;
    }

    /// etcd rounds toward zero, so a lease with a TTL of 0 may still be renewed.
    private boolean livesInEtcd(long id) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        return etcd.call(LeaseGrpc::newBlockingStub, stub -> stub.leaseTimeToLive(request)).getTTL()
                >= 0;
    }

    /// False if the lease was revoked in Balsa.
    private boolean renew(long id) {
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        var response =
                balsa.call(
                        LeaseGrpc::newBlockingStub,
                        stub ->
                                ClientCalls.blockingUnaryCall(
                                        stub.getChannel(),
                                        LeaseGrpc.getLeaseKeepAliveMethod(),
                                        stub.getCallOptions(),
                                        request));
        return response.getTTL() > 0;
    }
}
