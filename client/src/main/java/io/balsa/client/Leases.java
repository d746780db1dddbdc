package io.balsa.client;

import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Results;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The blocking form of [AsyncLeases]. Thread-safe. Every method throws a [CallFailure] if the call
/// fails or times out.
public final class Leases {
    private final AsyncLeases leases;

    Leases(AsyncLeases leases) {
        this.leases = leases;
    }

    /// A copy with a different timeout per call.
    public Leases withTimeout(Duration timeout) {
        return new Leases(leases.withTimeout(timeout));
    }

    /// See [AsyncLeases#grant].
    public LeaseStatus grant(Duration ttl) {
        return BlockingCalls.change(leases.grant(ttl));
    }

    /// Grants a lease and keeps it alive until it is closed or lost. See
    /// [AsyncLeases#keepAlive(Duration, Consumer)].
    public KeptLease keepAlive(Duration ttl) {
        return keepAlive(ttl, state -> {});
    }

    /// See [AsyncLeases#keepAlive(Duration, Consumer)].
    public KeptLease keepAlive(Duration ttl, Consumer<LeaseState> listener) {
        return await(leases.keepAlive(ttl, listener));
    }

    /// See [AsyncLeases#keepAlive(long, Consumer)].
    public KeptLease keepAlive(long id, Consumer<LeaseState> listener) {
        return await(leases.keepAlive(id, listener));
    }

    /// If the thread is interrupted, the lease has no holder, so it must not be renewed.
    private static KeptLease await(CompletableFuture<KeptLease> lease) {
        try {
            return BlockingCalls.change(lease);
        } catch (CallFailure failure) {
            Results.ignore(lease.thenAccept(KeptLease::stop));
            throw failure;
        }
    }

    /// See [AsyncLeases#revoke].
    public void revoke(long id) {
        Results.ignore(BlockingCalls.change(leases.revoke(id)));
    }

    /// See [AsyncLeases#status].
    public Optional<LeaseStatus> status(long id, boolean withKeys) {
        return BlockingCalls.read(leases.status(id, withKeys));
    }

    /// See [AsyncLeases#list].
    public List<Long> list() {
        return BlockingCalls.read(leases.list());
    }
}
