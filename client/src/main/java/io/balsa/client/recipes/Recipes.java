package io.balsa.client.recipes;

import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.KeyRange;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.recipes.ThreadLocks.Access;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Locks, elections, service discovery and dynamic configuration: see
/// [io.balsa.client.BalsaClient#recipes]. Thread-safe.
///
/// All use ordinary keys under the name that you choose, laid out as in etcd's own client: a lock
/// named `backup` is the same lock for a Go application. A name must not start with another name
/// and a slash: a waiter for the lock `a` also waits for the holder of `a/b`.
public final class Recipes {
    /// Longer than a leader election.
    private static final Duration TTL = Duration.ofSeconds(15);

    private final AsyncKeys keys;
    private final AsyncLeases leases;
    private final ClientRuntime runtime;
    private final Duration ttl;
    private final ThreadLocks threadLocks;

    /// Internal. Use [io.balsa.client.BalsaClient#recipes].
    @SuppressWarnings("exports") // Only the client calls it.
    public Recipes(AsyncKeys keys, AsyncLeases leases, ClientRuntime runtime) {
        this(keys, leases, runtime, TTL, new ThreadLocks());
    }

    private Recipes(
            AsyncKeys keys,
            AsyncLeases leases,
            ClientRuntime runtime,
            Duration ttl,
            ThreadLocks threadLocks) {
        this.keys = keys;
        this.leases = leases;
        this.runtime = runtime;
        this.ttl = ttl;
        this.threadLocks = threadLocks;
    }

    /// A copy with a different lease TTL: the time until others may take over from a process that
    /// has died or is disconnected; 15 s by default. Leases cannot be renewed during a leader
    /// election, so choose at least several seconds.
    public Recipes withTtl(Duration ttl) {
        return new Recipes(keys, leases, runtime, ttl, threadLocks);
    }

    /// An exclusive lock across all threads and processes.
    public DistributedLock lock(String name) {
        return lock(Access.EXCLUSIVE, name, List.of(Queue.exclusive(name)));
    }

    /// Several locks that are acquired atomically. No thread waits for one of them while holding
    /// another, so callers of this method cannot deadlock each other.
    public DistributedLock locks(String... names) {
        var sorted = List.of(names).stream().distinct().sorted().toList();
        var queues = sorted.stream().map(Queue::exclusive).toList();
        return lock(Access.EXCLUSIVE, String.join("\n", sorted), queues);
    }

    /// The shared side of a read-write lock: it excludes only the [#writeLock] of that name.
    public DistributedLock readLock(String name) {
        return lock(Access.READ, name, List.of(Queue.reader(name)));
    }

    /// The exclusive side of a read-write lock. Its holder can also acquire the [#readLock] of that
    /// name, but a reader cannot upgrade.
    public DistributedLock writeLock(String name) {
        return lock(Access.WRITE, name, List.of(Queue.writer(name)));
    }

    private DistributedLock lock(Access access, String name, List<Queue> queues) {
        return new DistributedLock(this, new ThreadLocks.Name(access, name), queues);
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
        return new DistributedBarrier(keys, name);
    }

    /// An atomic counter.
    public DistributedCounter counter(String name) {
        return new DistributedCounter(keys, name);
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
    public <T> Configuration<T> configuration(String prefix, Function<Settings, T> reader) {
        return new Configuration<>(cache(prefix), prefix, reader);
    }

    /// The non-blocking form of [#configuration].
    public <T> CompletableFuture<Configuration<T>> configurationAsync(
            String prefix, Function<Settings, T> reader) {
        return cacheAsync(prefix).thenApply(cache -> new Configuration<>(cache, prefix, reader));
    }

    /// A local cache of all keys that start with `prefix`.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public CachedPrefix cache(String prefix) {
        return BlockingCalls.read(cacheAsync(prefix));
    }

    /// The non-blocking form of [#cache].
    public CompletableFuture<CachedPrefix> cacheAsync(String prefix) {
        return CachedPrefix.open(keys, runtime, KeyRange.startingWith(prefix));
    }

    Acquisition acquire(List<Queue> queues, String value) {
        return Acquisition.begin(keys, leases, new Acquisition.Request(queues, value, ttl));
    }

    AsyncKeys keys() {
        return keys;
    }

    AsyncLeases leases() {
        return leases;
    }

    ClientRuntime runtime() {
        return runtime;
    }

    Duration ttl() {
        return ttl;
    }

    ThreadLocks threadLocks() {
        return threadLocks;
    }
}
