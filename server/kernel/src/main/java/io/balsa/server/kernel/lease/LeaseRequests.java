package io.balsa.server.kernel.lease;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.lease.LeaseTable;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValueList;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Problem;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.runtime.memory.FairShare;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Creates lease requests for all APIs. Every member accepts every request.
public final class LeaseRequests {
    /// As in etcd: 285 years.
    private static final long TTL_MILLIS_MAX = 9_000_000_000_000L;

    /// How many keys of a lease are read at a time.
    private static final int KEYS_PER_READ = 1_000;

    /// How many leases of a renewal the audit log lists.
    private static final int LOGGED_MAX = 8;

    /// Anyone who knows the id of a lease without keys can revoke it, so listing requires
    /// permission to read all keys.
    private static final PermissionCheck TO_LIST = PermissionCheck.toRead(KeyRange.ALL);

    /// The delay before retrying a step of a revocation that was rejected for lack of memory.
    private static final long STEP_DELAY_NANOS = MILLISECONDS.toNanos(50);

    /// One minute of retries.
    private static final int STEP_ATTEMPTS_MAX = 1_200;

    private final ServiceRuntime runtime;

    private final StoreRequests requests;
    private final ReplicatedStore store;
    private final long ttlMillisMin;
    private final LeaseClock clock;
    private final LeaseRenewalBatcher renewals;
    private final LeaseQuota quota;

    /// The current state of a lease.
    ///
    /// @param remainingMillis until it expires, unless it is renewed
    /// @param keys empty unless they were requested
    public record Status(long ttlMillis, long remainingMillis, List<Bytes> keys) {
        private static final int SMALL_KEYS_MAX = 16;
        private static final int SMALL_KEY_BYTES_MAX = 4 << 10;

        public Status withKeys(List<Bytes> others) {
            return new Status(ttlMillis, remainingMillis, others);
        }

        /// Whether it can be encoded within microseconds.
        public boolean isSmall() {
            return keys.size() <= SMALL_KEYS_MAX
                    && keys.stream().allMatch(key -> key.size() <= SMALL_KEY_BYTES_MAX);
        }
    }

    private LeaseRequests(
            StoreRequests requests, LeaseClock clock, long electionNanos, ServiceRuntime runtime) {
        this.requests = requests;
        this.store = requests.store();
        this.ttlMillisMin = NANOSECONDS.toMillis(electionNanos * 3 / 2);
        this.clock = clock;
        this.runtime = runtime;
        this.renewals = new LeaseRenewalBatcher(store, runtime.scheduler());
        this.quota = new LeaseQuota(clock::contains, runtime.scheduler()::nanoTime);
    }

    /// The shortest time without contact that is an outage, and not the time between two heartbeats
    /// or two polls.
    public static long outageMillisMin(long electionNanos) {
        return NANOSECONDS.toMillis(electionNanos + LeaseExpiryTask.PERIOD_NANOS);
    }

    /// Starts serving leases and revoking expired ones.
    public static LeaseRequests start(
            StoreRequests requests, LeaseClock clock, long electionNanos, ServiceRuntime runtime) {
        LeaseExpiryTask.start(requests.store(), clock, runtime.scheduler());
        return new LeaseRequests(requests, clock, electionNanos, runtime);
    }

    /// Shorter TTLs are raised to this. It is enough for an election and a renewal, as in etcd.
    public long ttlMillisMin() {
        return ttlMillisMin;
    }

    /// Creates a lease. The result is the granted TTL, as a [LeaseResult].
    ///
    /// @param id not 0; see [#newId]
    public Request<StoreResult> grant(long id, long ttlMillis) {
        if (ttlMillis > TTL_MILLIS_MAX) {
            return Request.invalid(RequestFailure.of(Problem.LEASE_TTL_TOO_LARGE));
        }
        var grant = requests.command(new GrantLease(id, Math.max(ttlMillis, ttlMillisMin)));
        return grant.withCost(WorkClass.WRITE, 1)
                .withAction(call -> {
                    var users = store.auth();
                    if (users.isEnabled()
                            && call.principal() instanceof Principal.User(var name, _)
                            && !users.isRoot(name)) {
                        quota.check(name, clock.size(), leasesMax());
                        return grant.action()
                                .execute(call)
                                .whenComplete((_, _) -> quota.onGranted(name, id));
                    }
                    return grant.action().execute(call);
                });
    }

    /// Any user may grant leases, so those of users leave half of the quota to keys.
    private long leasesMax() {
        var bytes = store.effectiveQuota().indexBytes();
        return (bytes == 0 ? Long.MAX_VALUE : bytes) / 2 / LeaseTable.LEASE_BYTES;
    }

    /// A new lease id. It is positive and unguessable, because anyone who knows the id of a lease
    /// without keys can revoke it.
    public long newId() {
        return runtime.random().nextLong(1, Long.MAX_VALUE);
    }

    /// Deletes a lease with its keys.
    public Request<StoreResult> revoke(long id) {
        if (id == 0) {
            return Request.invalid(RequestFailure.of(Problem.LEASE_NOT_FOUND));
        }
        return requests.command(new RevokeLease(id))
                .withCost(WorkClass.WRITE, 1)
                .withAction(call ->
                        store.execute(call, new RevokeLease(id))
                                .thenCompose(response -> finish(call, id, response)));
    }

    /// A lease with very many keys is revoked in several steps. The leader takes these steps too,
    /// so the lease may be gone before the next one.
    private CompletableFuture<StoreResult> finish(CallerContext caller, long id, StoreResult last) {
        if (!(last.result() instanceof LeaseResult(_, var ttlMillis) && ttlMillis.getFirst() > 0)) {
            return completedFuture(last);
        }
        return nextStep(caller, id, STEP_ATTEMPTS_MAX)
                .thenCompose(next -> finish(caller, id, next))
                .exceptionallyCompose(failure ->
                        RequestFailure.problem(failure) == Problem.LEASE_NOT_FOUND
                                ? store.queryAsCluster(KvStore::revision, Consistency.LOCAL)
                                        .thenApply(revision ->
                                                new StoreResult(
                                                        last.at(),
                                                        new LeaseResult(revision, List.of(0L))))
                                : failedFuture(RequestFailure.afterWrite(failure)));
    }

    /// The lease is already revoked, so this retries for a long time before it reports an error.
    private CompletableFuture<StoreResult> nextStep(CallerContext caller, long id, int attempts) {
        return store.execute(caller, new RevokeLease(id))
                .exceptionallyComposeAsync(
                        failure ->
                                FailureCauses.of(failure) instanceof RequestFailure known
                                                && known.reason() == Reason.OVERLOADED
                                                && attempts > 1
                                        ? nextStep(caller, id, attempts - 1)
                                        : failedFuture(failure),
                        task -> runtime.scheduler().schedule(task, STEP_DELAY_NANOS));
    }

    /// Gives leases their full TTL again. The result is a [LeaseResult] with the TTL of each, or 0
    /// for one that does not exist.
    public Request<StoreResult> renew(List<Long> ids) {
        return Request.of(call -> renewals.renew(call.principal(), ids))
                .withCost(WorkClass.RENEWAL, Math.max(1, ids.size()))
                .loggedAs(
                        AuditEvent.read(
                                "renew leases",
                                ids.stream().limit(LOGGED_MAX).map(Long::toHexString).toList()));
    }

    /// A value as of some revision.
    ///
    /// @param value null if it does not exist
    public record Found<T extends @Nullable Object>(long term, long revision, T value) {}

    /// A lease, or null if there is none. Unless it [Status#isSmall], it may have more [#keys].
    public Request<Found<@Nullable Status>> status(long id, boolean withKeys) {
        var requirement = withKeys ? toListKeys(id) : PermissionCheck.USER;
        var keysMax = withKeys ? Status.SMALL_KEYS_MAX + 1 : 0;
        return Request.of(call ->
                find(
                        call,
                        requirement,
                        replica -> status(replica, id, keysMax),
                        Consistency.LINEARIZABLE));
    }

    /// All keys of a lease, as a [RangeResult] without values and revisions.
    public Request<StoreResult> keys(long id) {
        return Request.of(call -> store.computePinned(call, () -> readKeys(call, id)))
                .withCost(WorkClass.RANGE, 1)
                .loggedAs(
                        AuditEvent.read("list the keys of a lease", List.of(Long.toHexString(id))));
    }

    private static PermissionCheck toListKeys(long lease) {
        return (authorization, principal) -> authorization.checkLeaseKeys(principal, lease);
    }

    private @Nullable Status status(KvStore replica, long id, int keysMax) {
        var lease = replica.lease(id);
        return lease == null || lease.isRevoked()
                ? null
                : new Status(
                        lease.ttlMillis(),
                        clock.remainingMillis(id).orElse(0),
                        keysMax > 0 ? replica.leaseKeys(id, Bytes.EMPTY, keysMax) : List.of());
    }

    /// Reads a few keys at a time, so that the apply thread is never busy for long.
    private RangeResult readKeys(CallerContext caller, long id) {
        var keys = new KeyValueList();
        List<Bytes> next;
        do {
            var last = keys.isEmpty() ? Bytes.EMPTY : keys.getLast().key();
            next =
                    caller.await(
                            store.query(
                                    caller,
                                    toListKeys(id),
                                    replica -> replica.leaseKeys(id, last, KEYS_PER_READ),
                                    Consistency.LOCAL));
            next.forEach(key -> keys.add(new KeyValue(key, Bytes.EMPTY, 1, 1, 1)));
        } while (next.size() == KEYS_PER_READ);
        return new RangeResult(0, keys, false, keys.size());
    }

    /// The ids of all leases, in order of expiry. As in etcd, it needs no leader, and may then be
    /// stale.
    public Request<Found<List<Long>>> list() {
        return Request.of(this::list).requiring(TO_LIST);
    }

    private CompletableFuture<Found<List<Long>>> list(CallerContext caller) {
        var consistency =
                store.state().leader() == null ? Consistency.LOCAL : Consistency.LINEARIZABLE;
        return find(caller, TO_LIST, _ -> clock, consistency)
                .thenCompose(found ->
                        caller.compute(
                                () -> new Found<>(found.term(), found.revision(), clock.ids())));
    }

    /// A subset of the cluster's leases.
    ///
    /// @param total the number of matching leases on all pages
    public record Summary(int total, Map<Long, Status> leases) {}

    /// A page of [#list].
    ///
    /// @param idPart only leases whose id in hex contains this count
    public record Page(String idPart, int offset, int leasesMax) {
        private List<Long> matching(List<Long> ids) {
            return idPart.isEmpty()
                    ? ids
                    : ids.stream().filter(id -> Long.toHexString(id).contains(idPart)).toList();
        }
    }

    /// A page of leases, each with its first keys.
    public Request<Summary> summary(Page page, int keysMax) {
        return list().withAction(call ->
                list(call)
                        .thenCompose(found -> call.compute(() -> page.matching(found.value())))
                        .thenCompose(ids -> {
                            var shown =
                                    ids.stream().skip(page.offset).limit(page.leasesMax).toList();
                            return store.query(
                                    call,
                                    TO_LIST,
                                    replica ->
                                            new Summary(
                                                    ids.size(), statuses(replica, shown, keysMax)),
                                    Consistency.LOCAL);
                        }));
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

    private <T extends @Nullable Object> CompletableFuture<Found<T>> find(
            CallerContext caller,
            PermissionCheck requirement,
            Function<KvStore, T> reader,
            Consistency consistency) {
        return store.query(
                caller,
                requirement,
                replica ->
                        new Found<>(
                                store.state().term(), replica.revision(), reader.apply(replica)),
                consistency);
    }

    /// Keeps one user from exhausting the leases that users may have. Thread-safe.
    ///
    /// A user gets a [FairShare] of it. The store does not record who granted a lease, so each
    /// member counts the leases granted through it since startup, and takes all others for those of
    /// other users.
    static final class LeaseQuota {
        private static final int SWEEP_SIZE_MIN = 64;
        private static final long SWEEP_NANOS = SECONDS.toNanos(1);

        private final LongPredicate exists;
        private final LongSupplier nanoClock;
        private final Map<String, Granted> byUser = new ConcurrentHashMap<>();

        /// @param exists whether the lease with an id still exists
        LeaseQuota(LongPredicate exists, LongSupplier nanoClock) {
            this.exists = exists;
            this.nanoClock = nanoClock;
        }

        /// @param leases how many the cluster has
        /// @param leasesMax how many users may have together
        /// @throws RequestFailure if the user may not have another lease
        void check(String user, int leases, long leasesMax) throws RequestFailure {
            var granted = byUser.get(user);
            if (granted != null && !granted.hasCapacity(leases, leasesMax)) {
                throw RequestFailure.rejected(
                        Reason.OVERLOADED,
                        "too many leases: this user has its share of the %d that fit the heap:"
                                        .formatted(leasesMax)
                                + " revoke some, or raise the heap");
            }
        }

        void onGranted(String user, long lease) {
            if (exists.test(lease)) {
                byUser.computeIfAbsent(user, _ -> new Granted()).add(lease);
            }
        }

        /// The leases of one user, including any that expired since the last sweep.
        private final class Granted {
            private final Set<Long> ids = new HashSet<>();
            private int sweepSize = SWEEP_SIZE_MIN;
            private long sweptAt = nanoClock.getAsLong() - SWEEP_NANOS;

            synchronized void add(long lease) {
                ids.add(lease);
                if (ids.size() >= sweepSize) {
                    sweep();
                }
            }

            synchronized boolean hasCapacity(int leases, long leasesMax) {
                if (nanoClock.getAsLong() - sweptAt >= SWEEP_NANOS
                        && !isBelowShare(leases, leasesMax)) {
                    sweep();
                }
                return isBelowShare(leases, leasesMax);
            }

            private boolean isBelowShare(int leases, long leasesMax) {
                return ids.isEmpty()
                        || ids.size() < FairShare.of(leasesMax, Math.max(0, leases - ids.size()));
            }

            private void sweep() {
                ids.removeIf(id -> !exists.test(id));
                sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * ids.size());
                sweptAt = nanoClock.getAsLong();
            }
        }
    }
}
