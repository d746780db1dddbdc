package io.balsa.client.recipes;

import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.FailureReason;
import io.balsa.client.KeptLease;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.Clients;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.ResourceFuture;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Locks, elections, service discovery and dynamic configuration: see
/// [io.balsa.client.BalsaClient#recipes]. Thread-safe.
///
/// All use ordinary keys under the name that you choose, laid out as in etcd's own client: a lock
/// named `backup` is the same lock for a Go application. Names may be paths: the locks `a` and
/// `a/b` and the key `a/c` do not affect each other.
public final class Recipes {
    /// Longer than a leader election.
    private static final Duration TTL = Duration.ofSeconds(15);

    private final AsyncKeys keys;
    private final AsyncLeases leases;
    private final CallContext callContext;
    private final RevisionProbe probe;
    private final Duration ttl;
    private final Map<JavaLock.Owner, JavaLock.Hold> threadHolds;
    private final Map<String, List<DistributedCounter.Addition>> additions;

    /// The same as [BalsaClient#recipes].
    public static Recipes of(BalsaClient client) {
        return Clients.contextOf(client).single(Recipes.class, () -> new Recipes(client));
    }

    private Recipes(BalsaClient client) {
        this.keys = client.asyncKeys();
        this.leases = client.asyncLeases();
        this.callContext = Clients.contextOf(client);
        this.probe = new RevisionProbe(keys, callContext.runtime());
        this.ttl = TTL;
        this.threadHolds = new ConcurrentHashMap<>();
        this.additions = new HashMap<>();
    }

    private Recipes(Recipes other, Duration ttl) {
        this.keys = other.keys;
        this.leases = other.leases;
        this.callContext = other.callContext;
        this.probe = other.probe;
        this.ttl = ttl;
        this.threadHolds = other.threadHolds;
        this.additions = other.additions;
    }

    /// A copy with a different lease TTL: the time until others may take over from a process that
    /// has died or is disconnected; 15 s by default. Leases cannot be renewed during a leader
    /// election, so choose at least several seconds.
    ///
    /// @throws IllegalArgumentException if `ttl` is shorter than a millisecond
    public Recipes withTtl(Duration ttl) {
        if (ttl.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "invalid TTL %s: must be at least 1 ms".formatted(ttl));
        }
        return new Recipes(this, ttl);
    }

    /// An exclusive lock across all threads and processes.
    public DistributedLock lock(String name) {
        return new DistributedLock(this, List.of(Queue.exclusive(name)));
    }

    /// Several locks that are acquired atomically. No thread waits for one of them while holding
    /// another, so callers of this method cannot deadlock each other.
    public DistributedLock locks(String... names) {
        if (names.length == 0) {
            throw new IllegalArgumentException("no names: at least one lock is required");
        }
        var queues = List.of(names).stream().distinct().sorted().map(Queue::exclusive).toList();
        return new DistributedLock(this, queues);
    }

    /// The shared side of a read-write lock: it excludes only the [#writeLock] of that name.
    public DistributedLock readLock(String name) {
        return new DistributedLock(this, List.of(Queue.reader(name)));
    }

    /// The exclusive side of a read-write lock, which is the [#lock] of that name.
    public DistributedLock writeLock(String name) {
        return lock(name);
    }

    /// A counting semaphore.
    ///
    /// @param permits must be the same for all users of this name
    public DistributedSemaphore semaphore(String name, int permits) {
        return new DistributedSemaphore(this, Queue.shared(name, permits));
    }

    /// A leader election.
    public Election election(String name) {
        return new Election(this, name);
    }

    /// A barrier that blocks processes until it is released.
    public DistributedBarrier barrier(String name) {
        return new DistributedBarrier(keys, runtime(), name);
    }

    /// An atomic counter.
    public DistributedCounter counter(String name) {
        return new DistributedCounter(keys, callContext, name, additions);
    }

    /// A service registry, with its keys under `name`.
    public ServiceRegistry registry(String name) {
        return new ServiceRegistry(this, name);
    }

    /// Dynamic configuration from the keys that start with `prefix`, reloaded whenever they change.
    ///
    /// @param reader converts the settings to your own type. If it throws, the last valid value
    ///   stays in effect
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public <T> Configuration<T> configuration(
            String prefix, Function<ConfigurationValues, T> reader) {
        return Waits.take(Configuration.open(this, prefix, reader), Configuration::close).checked();
    }

    /// The non-blocking form of [#configuration].
    public <T> CompletableFuture<Configuration<T>> configurationAsync(
            String prefix, Function<ConfigurationValues, T> reader) {
        return ResourceFuture.of(
                Configuration.open(this, prefix, reader).thenApply(Configuration::checked),
                Configuration::close);
    }

    /// A local cache of all keys that start with `prefix`.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public CachedPrefix cache(String prefix) {
        return Waits.take(cacheAsync(prefix), CachedPrefix::close);
    }

    /// The non-blocking form of [#cache].
    public CompletableFuture<CachedPrefix> cacheAsync(String prefix) {
        var cache = new CachedPrefix(this, Bytes.of(prefix), keyValue -> true);
        return cache.open(cache, () -> {});
    }

    /// Stops renewing a lease and revokes it. Succeeds if the lease no longer exists.
    CompletableFuture<Void> revoke(KeptLease lease) {
        lease.stop();
        return leases.revoke(lease.id())
                .exceptionallyCompose(thrown ->
                        FailureCauses.isCall(thrown, FailureReason.NOT_FOUND)
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(thrown));
    }

    /// Whether the client is closed.
    boolean isClosed() {
        return callContext.connections().isClosed();
    }

    AsyncKeys keys() {
        return keys;
    }

    AsyncLeases leases() {
        return leases;
    }

    ClientRuntime runtime() {
        return callContext.runtime();
    }

    /// The value of a lock's key, which tells operators who holds it.
    String holder() {
        var name = runtime().processName();
        return name.isEmpty() ? "" : "holder=" + name;
    }

    /// Keeps a closing client from releasing a leadership until its task has returned.
    void holdUntil(HeldLock leadership, CompletableFuture<Void> returned) {
        var lease = leadership.leaseId();
        callContext.leaderTasks().put(lease, returned);
        Results.ignore(returned.thenRun(() -> callContext.leaderTasks().remove(lease, returned)));
    }

    RevisionProbe probe() {
        return probe;
    }

    Duration ttl() {
        return ttl;
    }

    Map<JavaLock.Owner, JavaLock.Hold> threadHolds() {
        return threadHolds;
    }
}
