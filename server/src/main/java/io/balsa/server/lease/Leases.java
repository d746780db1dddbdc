package io.balsa.server.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.Command.GrantLease;
import io.balsa.kv.store.Command.RevokeLease;
import io.balsa.kv.store.KvResult.LeaseResult;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.LeaseClock;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.auth.Authorization;
import io.balsa.raft.node.Consistency;
import io.balsa.server.group.FailureCategory;
import io.balsa.server.group.FailureCauses;
import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.group.RequestFailure;
import io.balsa.server.group.StoreAnswer;

import org.jspecify.annotations.Nullable;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

/// The leases of the group, for clients of this member. Every member accepts every request.
///
/// Futures fail with a [RequestFailure].
public final class Leases {
    /// As in etcd: 285 years.
    private static final long TTL_MILLIS_MAX = 9_000_000_000_000L;

    /// So many leases, or keys of a lease, can be listed without a noticeable delay for others.
    public static final int FEW = 1_000;

    /// The pause before the next step of a revocation, if there was no memory for it.
    private static final long STEP_DELAY_MILLIS = 50;

    /// For a minute.
    private static final int STEP_TRIES_MAX = 1_200;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final ReplicatedStore store;
    private final Limits limits;
    private final LeaseClock clock;
    private final LeaseRenewalBatcher renewals;

    /// The limits for leases.
    ///
    /// @param ttlMillisMin shorter leases get this TTL, because they would not survive an election
    /// @param leasesMax the largest number of leases of the group
    public record Limits(long ttlMillisMin, int leasesMax) {
        /// Enough for an election and a renewal, as in etcd.
        public static Limits of(long electionNanos, int leasesMax) {
            return new Limits(NANOSECONDS.toMillis(electionNanos * 3 / 2), leasesMax);
        }
    }

    /// A lease as it is now.
    ///
    /// @param remainingMillis until it ends, if it is not renewed
    /// @param keys the first [#FEW], if they were asked for; see [#keys]
    public record Status(long ttlMillis, long remainingMillis, List<Bytes> keys) {
        /// May there be more keys than these?
        public boolean mayHaveMore() {
            return keys.size() == FEW;
        }
    }

    private Leases(
            ReplicatedStore store, Limits limits, LeaseClock clock, LeaseRenewalBatcher renewals) {
        this.store = store;
        this.limits = limits;
        this.clock = clock;
        this.renewals = renewals;
    }

    /// The same leases for the services of a port: see [ReplicatedStore#forCallers].
    public Leases forCallers() {
        return new Leases(store.forCallers(), limits, clock, renewals);
    }

    /// The same leases, with the permissions of the present caller from now on.
    public Leases ofThisCaller() {
        return new Leases(store.ofThisCaller(), limits, clock, renewals);
    }

    /// Serves leases, and has those revoked whose time is over.
    ///
    /// @param tasks runs short tasks until the member stops
    public static Leases start(
            ReplicatedStore store,
            LeaseClock clock,
            Limits limits,
            ScheduledExecutorService tasks) {
        LeaseExpiryTask.start(store, clock, tasks);
        return new Leases(store, limits, clock, new LeaseRenewalBatcher(store, clock, tasks));
    }

    /// The shortest TTL, in milliseconds.
    public long ttlMillisMin() {
        return limits.ttlMillisMin();
    }

    /// Creates a lease. Completes with the granted TTL, as a [LeaseResult].
    ///
    /// @param id not 0; see [#newId]
    public CompletableFuture<StoreAnswer> grant(long id, long ttlMillis) {
        if (ttlMillis > TTL_MILLIS_MAX) {
            return CompletableFuture.failedFuture(RequestFailure.of(Problem.LEASE_TTL_TOO_LARGE));
        }
        if (clock.size() >= limits.leasesMax()) {
            return CompletableFuture.failedFuture(
                    RequestFailure.refused(
                            FailureCategory.OVERLOADED,
                            "too many leases: limits.leases_max is " + limits.leasesMax()));
        }
        return store.execute(new GrantLease(id, Math.max(ttlMillis, limits.ttlMillisMin())));
    }

    /// An id for a new lease. It is positive, and nobody can guess it: see
    /// [Authorization#showLeases].
    public static long newId() {
        return RANDOM.nextLong(1, Long.MAX_VALUE);
    }

    /// Deletes a lease with its keys.
    public CompletableFuture<StoreAnswer> revoke(long id) {
        return id == 0
                ? CompletableFuture.failedFuture(RequestFailure.of(Problem.LEASE_NOT_FOUND))
                : store.execute(new RevokeLease(id)).thenCompose(answer -> finish(id, answer));
    }

    /// A lease with very many keys ends in several steps. The leader takes them as well, so the
    /// lease may be gone before the next one.
    private CompletableFuture<StoreAnswer> finish(long id, StoreAnswer last) {
        return last.result() instanceof LeaseResult(_, var ttlMillis) && ttlMillis.getFirst() > 0
                ? nextStep(id, STEP_TRIES_MAX)
                        .thenCompose(next ->
                                next.result() instanceof Rejected(var revision, _)
                                        ? CompletableFuture.completedFuture(gone(next, revision))
                                        : finish(id, next))
                : CompletableFuture.completedFuture(last);
    }

    /// The lease has ended already, so its client is told to try again only after a long time.
    private CompletableFuture<StoreAnswer> nextStep(long id, int tries) {
        return store.execute(new RevokeLease(id))
                .exceptionallyComposeAsync(
                        failure ->
                                FailureCauses.of(failure) instanceof RequestFailure known
                                                && known.category() == FailureCategory.OVERLOADED
                                                && tries > 1
                                        ? nextStep(id, tries - 1)
                                        : CompletableFuture.failedFuture(failure),
                        CompletableFuture.delayedExecutor(STEP_DELAY_MILLIS, MILLISECONDS));
    }

    private static StoreAnswer gone(StoreAnswer answer, long revision) {
        return new StoreAnswer(answer.at(), new LeaseResult(revision, List.of(0L)));
    }

    /// Gives a lease its full time again. Completes with its TTL, or 0 if there is none, as a
    /// [LeaseResult].
    public CompletableFuture<StoreAnswer> renew(long id) {
        return store.auth().isEnabled()
                ? store.require((all, user) -> all.change(user, id))
                        .thenCompose(_ -> renewals.renew(id))
                : renewals.renew(id);
    }

    /// What is known of something at some revision.
    ///
    /// @param value null if there is no such thing
    public record Found<T extends @Nullable Object>(long term, long revision, T value) {}

    /// A lease, or null if there is none.
    public CompletableFuture<Found<@Nullable Status>> status(long id, boolean withKeys) {
        return store.require((all, user) -> withKeys ? all.show(user, id) : all.knows(user))
                .thenCompose(_ -> find(id, withKeys));
    }

    private CompletableFuture<Found<@Nullable Status>> find(long id, boolean withKeys) {
        return ask(replica -> status(replica, id, withKeys ? FEW : 0));
    }

    private @Nullable Status status(KvStore replica, long id, int keysMax) {
        var lease = replica.lease(id);
        return lease == null || lease.hasEnded()
                ? null
                : new Status(
                        lease.ttlMillis(),
                        clock.remainingMillis(id).orElse(0),
                        keysMax > 0 ? replica.leaseKeys(id, Bytes.EMPTY, keysMax) : List.of());
    }

    /// Some leases of the group.
    ///
    /// @param total how many there are in all
    public record Some(int total, Map<Long, Status> leases) {}

    /// Some leases, each with its first keys.
    public CompletableFuture<Some> some(int leasesMax, int keysMax) {
        return all().thenComposeAsync(
                        found -> {
                            var ids = found.value().ids();
                            var some = ids.subList(0, Math.min(ids.size(), leasesMax));
                            return store.ask(
                                    replica ->
                                            new Some(ids.size(), statuses(replica, some, keysMax)),
                                    Consistency.LOCAL);
                        },
                        Thread::startVirtualThread);
    }

    private Map<Long, Status> statuses(KvStore replica, List<Long> ids, int keysMax) {
        var found = new LinkedHashMap<Long, Status>();
        for (var id : ids) {
            var status = status(replica, id, keysMax);
            if (status != null) {
                found.put(id, status);
            }
        }
        return found;
    }

    /// All keys of a lease, in order. Reads a few at a time, so that nobody else has to wait. Waits
    /// for them: call it on a virtual thread.
    ///
    /// @param first the keys in its [Status]
    public List<Bytes> keys(long id, List<Bytes> first) {
        var keys = new ArrayList<>(first);
        for (var next = first; next.size() == FEW; keys.addAll(next)) {
            var last = keys.getLast();
            next = store.ask(replica -> replica.leaseKeys(id, last, FEW), Consistency.LOCAL).join();
        }
        return keys;
    }

    /// The clock of this member, which knows all leases, as soon as it knows of every lease that
    /// was granted before.
    public CompletableFuture<Found<LeaseClock>> all() {
        return store.require(Authorization::showLeases).thenCompose(_ -> ask(_ -> clock));
    }

    private <T extends @Nullable Object> CompletableFuture<Found<T>> ask(
            Function<KvStore, T> question) {
        return store.ask(
                replica ->
                        new Found<>(
                                store.state().term(), replica.revision(), question.apply(replica)),
                Consistency.LINEARIZABLE);
    }
}
