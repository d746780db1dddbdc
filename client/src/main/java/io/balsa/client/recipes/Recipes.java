package io.balsa.client.recipes;

import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.KeyRange;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.ClientRuntime;
import io.balsa.client.recipes.LocksOfThreads.Access;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Locks, elections, services, settings: see [io.balsa.client.BalsaClient#recipes].
///
/// All are made of ordinary keys below the name that you choose, in the way of etcd's own client: a
/// lock named `backup` is the same one for a program in Go. A name must not begin with another one
/// and a slash: who wants the lock `a` also waits for the holder of `a/b`.
public final class Recipes {
    /// Longer than an election of a leader takes.
    private static final Duration TTL = Duration.ofSeconds(15);

    private final AsyncKeys keys;
    private final AsyncLeases leases;
    private final ClientRuntime runtime;
    private final Duration ttl;
    private final LocksOfThreads locksOfThreads;

    /// For the client, which has one.
    @SuppressWarnings("exports") // Only the client calls it.
    public Recipes(AsyncKeys keys, AsyncLeases leases, ClientRuntime runtime) {
        this(keys, leases, runtime, TTL, new LocksOfThreads());
    }

    private Recipes(
            AsyncKeys keys,
            AsyncLeases leases,
            ClientRuntime runtime,
            Duration ttl,
            LocksOfThreads locksOfThreads) {
        this.keys = keys;
        this.leases = leases;
        this.runtime = runtime;
        this.ttl = ttl;
        this.locksOfThreads = locksOfThreads;
    }

    /// The same with another time until others may take over from a process that has died, or that
    /// no member hears; 15 s by default. During an election of a leader no process can prove that
    /// it lives, so choose several seconds.
    public Recipes withTtl(Duration ttl) {
        return new Recipes(keys, leases, runtime, ttl, locksOfThreads);
    }

    /// A lock that one thread of all processes holds at a time.
    public DistributedLock lock(String name) {
        return lock(Access.ALONE, name, List.of(Queue.exclusive(name)));
    }

    /// Several locks that a thread gets together. No thread waits for one of them while it holds
    /// another, so there are no deadlocks among those who take them like this.
    public DistributedLock locks(String... names) {
        var sorted = List.of(names).stream().distinct().sorted().toList();
        var queues = sorted.stream().map(Queue::exclusive).toList();
        return lock(Access.ALONE, String.join("\n", sorted), queues);
    }

    /// A lock that many hold at a time, but nobody together with the [#writeLock] of that name.
    public DistributedLock readLock(String name) {
        return lock(Access.READ, name, List.of(Queue.reader(name)));
    }

    /// A lock that one holds at a time, and nobody together with the [#readLock] of that name. Its
    /// holder can also get the lock for reading, but not the other way round.
    public DistributedLock writeLock(String name) {
        return lock(Access.WRITE, name, List.of(Queue.writer(name)));
    }

    private DistributedLock lock(Access access, String name, List<Queue> queues) {
        return new DistributedLock(this, new LocksOfThreads.Name(access, name), queues);
    }

    /// Permits of which a number are out at a time.
    ///
    /// @param permits the same for all who use this name
    public DistributedSemaphore semaphore(String name, int permits) {
        return new DistributedSemaphore(this, Queue.shared(name, permits));
    }

    /// An election, which one candidate wins at a time.
    public Election election(String name) {
        return new Election(this, name);
    }

    /// A barrier at which processes wait until somebody lifts it.
    public DistributedBarrier barrier(String name) {
        return new DistributedBarrier(keys, name);
    }

    /// A number that many processes change.
    public DistributedCounter counter(String name) {
        return new DistributedCounter(keys, name);
    }

    /// Services that say where they are. Their keys are below `name`.
    public ServiceRegistry registry(String name) {
        return new ServiceRegistry(this, name);
    }

    /// Settings that are loaded again when somebody changes them: the keys that start with
    /// `prefix`.
    ///
    /// @param reader makes an object of your own of them. If it throws, the last good one stays
    /// @throws io.balsa.client.CallFailure if no member answers
    public <T> Configuration<T> configuration(String prefix, Function<Settings, T> reader) {
        return new Configuration<>(cache(prefix), prefix, reader);
    }

    /// The same without a thread that waits.
    public <T> CompletableFuture<Configuration<T>> configurationAsync(
            String prefix, Function<Settings, T> reader) {
        return cacheAsync(prefix).thenApply(cache -> new Configuration<>(cache, prefix, reader));
    }

    /// A copy of all keys that start with `prefix`, in this process.
    ///
    /// @throws io.balsa.client.CallFailure if no member answers
    public CachedPrefix cache(String prefix) {
        return BlockingCalls.read(cacheAsync(prefix));
    }

    /// The same without a thread that waits.
    public CompletableFuture<CachedPrefix> cacheAsync(String prefix) {
        return CachedPrefix.open(keys, runtime, KeyRange.startingWith(prefix));
    }

    Acquisition acquire(List<Queue> queues, String value) {
        return Acquisition.begin(keys, leases, new Acquisition.Wish(queues, value, ttl));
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

    LocksOfThreads locksOfThreads() {
        return locksOfThreads;
    }
}
