package io.balsa.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;
import io.balsa.client.Operation;
import io.balsa.client.ServerKind;
import io.balsa.client.Transaction;
import io.balsa.raft.testkit.network.FaultProxy;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Every recipe, with Balsa and with etcd.
@ParameterizedClass
@EnumSource(ServerKind.class)
@Order(2) // Slow classes start first.
class RecipesIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    @RegisterExtension final TestCluster cluster = new TestCluster();

    private final ServerKind kind;

    RecipesIT(ServerKind kind) {
        this.kind = kind;
    }

    private BalsaClient client() throws Exception {
        return client(kind.start(cluster));
    }

    private BalsaClient client(String endpoint) {
        return cluster.keep(
                BalsaClient.of(ClientOptions.of(endpoint).withTimeout(TestCluster.TIMEOUT)));
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private static void awaitKeys(BalsaClient client, String prefix, long count) {
        TestCluster.await(
                () -> client.keys().range(KeyRange.startingWith(prefix)).count() == count);
    }

    /// Debian's etcd 3.4.23 reports progress ahead of the events of a watcher that is catching up,
    /// so there a cache's revision does not prove that it has a key. See docs/use/recipes/cache.md.
    private void awaitKeyWithEtcd(CachedPrefix cache, String key) {
        if (kind == ServerKind.ETCD) {
            TestCluster.await(() -> cache.get(key).isPresent());
        }
    }

    @Test
    void aLocksKeyNamesItsHolder() throws Exception {
        var client = client();
        try (var held = client.recipes().withTtl(LONG).lock("a").acquire()) {
            assertThat(client.keys().range(KeyRange.startingWith("a/")).keyValues())
                    .singleElement()
                    .satisfies(entry -> {
                        assertThat(entry.key()).isEqualTo(held.key());
                        assertThat(entry.value().toString())
                                .matches("holder=%d@.+".formatted(ProcessHandle.current().pid()));
                    });
        }
    }

    @Test
    void twoTasksOfOneThreadDoNotShareALock() throws Exception {
        var lock = client().recipes().withTtl(LONG).lock("a");
        var first = lock.acquire();
        assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();

        first.close();
        var second = lock.acquire();
        first.close();

        assertThat(second.state()).isEqualTo(LeaseState.HELD);
        assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // The test asserts between lock and unlock.
    void aJavaLockIsReentrant() throws Exception {
        var recipes = client().recipes().withTtl(LONG);
        var write = recipes.writeLock("a").asJavaLock();
        var read = recipes.readLock("a").asJavaLock();
        write.lock();
        assertThat(recipes.lock("a").asJavaLock().tryLock()).isTrue();
        assertThat(read.tryLock()).isTrue();
        write.unlock();
        write.unlock();
        assertThatThrownBy(write::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(recipes.lock("a").tryAcquire(Duration.ZERO)).isEmpty();
        read.unlock();

        assertThat(read.tryLock()).isTrue();
        assertThatThrownBy(write::lock).hasMessageContaining("holds the read lock");
    }

    /// Spring's leader election re-enters its lock to learn whether it still leads.
    @Test
    @SuppressWarnings("LockNotBeforeTry") // The test asserts between lock and unlock.
    void aJavaLockThatWasLostIsNotReentered() throws Exception {
        var client = client();
        var lock = client.recipes().withTtl(LONG).lock("a").asJavaLock();
        lock.lock();

        client.keys().delete(KeyRange.startingWith("a/"));

        TestCluster.await(() -> catchThrowable(() -> reenter(lock)) != null);
        assertThatThrownBy(lock::tryLock).hasMessageContaining("has lost the lock");
        assertThatThrownBy(lock::unlock).hasMessage("the lock was lost before it was released");
        assertThat(lock.tryLock()).isTrue();
    }

    private static void reenter(Lock lock) {
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
    }

    @Test
    void namesThatArePathsDoNotInterfere() throws Exception {
        var client = client();
        var recipes = client.recipes().withTtl(LONG);
        client.keys().put("a/jobs", "");
        recipes.lock("a/42").acquire();
        var leadership = recipes.election("a").campaign("me");
        client.keys().put("a/1", "");

        assertThat(recipes.lock("a").tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(recipes.election("a").leader().orElseThrow().text()).isEqualTo("me");
        leadership.close();
        assertThat(recipes.election("a").leader()).isEmpty();
        assertThat(recipes.lock("a").tryAcquire(Duration.ZERO)).isPresent();
    }

    @Test
    void anAsynchronousAcquireTimesOut() throws Exception {
        var client = client();
        var lock = client.recipes().withTtl(LONG).lock("a");
        var held = get(lock.tryAcquireAsync(Duration.ZERO)).orElseThrow();
        assertThat(get(lock.tryAcquireAsync(Duration.ofMillis(10)))).isEmpty();

        held.close();
        awaitKeys(client, "a/", 0);

        assertThat(get(lock.tryAcquireAsync(Duration.ZERO))).isPresent();
    }

    @Test
    void readersShareALockAndAWriterIsExclusive() throws Exception {
        var client = client();
        var recipes = client.recipes().withTtl(LONG);
        var one = get(recipes.readLock("a").acquireAsync());
        var two = get(recipes.readLock("a").acquireAsync());
        var writer = recipes.writeLock("a").acquireAsync();
        awaitKeys(client, "a/", 3);
        assertThat(recipes.writeLock("a").tryAcquire(Duration.ZERO)).isEmpty();
        var late = recipes.readLock("a").acquireAsync();

        one.close();
        assertThat(recipes.readLock("a").tryAcquire(Duration.ZERO)).isEmpty();
        two.close();
        var written = get(writer);
        assertThat(late).isNotDone();
        written.close();
        get(late).close();
    }

    /// Many concurrent acquisitions, in any order, do not deadlock.
    @Test
    void takesSeveralLocksTogether() throws Exception {
        var recipes = client().recipes().withTtl(LONG);
        var held = new AtomicInteger();
        var most = new AtomicInteger();
        var done = new ArrayList<CompletableFuture<Void>>();
        for (var names : List.of("a b", "b c", "c a", "c b a", "b a")) {
            for (var i = 0; i < 4; i++) {
                done.add(
                        recipes.locks((names + " x").split(" "))
                                .acquireAsync()
                                .thenCompose(lock -> {
                                    most.accumulateAndGet(held.incrementAndGet(), Math::max);
                                    held.decrementAndGet();
                                    return lock.release();
                                }));
            }
        }
        for (var each : done) {
            get(each);
        }
        assertThat(most).hasValue(1);
    }

    @Test
    void aSemaphoreLimitsItsHolders() throws Exception {
        var semaphore = client().recipes().withTtl(LONG).semaphore("a", 2);
        var one = semaphore.acquire();
        var two = semaphore.acquire();
        var three = semaphore.acquireAsync();
        assertThat(semaphore.tryAcquire(Duration.ZERO)).isEmpty();

        one.close();
        get(three);
        assertThat(semaphore.tryAcquire(Duration.ZERO)).isEmpty();
        two.close();
        assertThat(semaphore.tryAcquire(Duration.ZERO)).isPresent();
    }

    @Test
    void aBarrierBlocksUntilItIsReleased() throws Exception {
        var barrier = client().recipes().barrier("a");
        assertThat(barrier.await(TestCluster.TIMEOUT)).isTrue();
        barrier.set();
        assertThat(barrier.await(Duration.ofMillis(1))).isFalse();

        var passed =
                CompletableFuture.supplyAsync(
                        () -> barrier.await(TestCluster.TIMEOUT), Thread::startVirtualThread);
        barrier.release();
        assertThat(get(passed)).isTrue();
    }

    @Test
    void aBarrierUnblocksWaitersEvenIfTheReleaseIsCompacted() throws Exception {
        var endpoint = kind.start(cluster);
        var owner = client(endpoint);
        var barrier = owner.recipes().barrier("a");
        barrier.set();
        var isFirstRead = new AtomicBoolean(true);
        var slow =
                ClientOptions.of(endpoint)
                        .withTimeout(TestCluster.TIMEOUT)
                        .withObserver(attempt -> {
                            if (attempt.failure().isEmpty() && isFirstRead.getAndSet(false)) {
                                barrier.release();
                                barrier.set();
                                owner.keys().compact(owner.keys().put("b", "").origin().revision());
                            }
                        });
        var waiter = cluster.keep(BalsaClient.of(slow));

        assertThat(waiter.recipes().barrier("a").await(TestCluster.TIMEOUT)).isTrue();
    }

    @Test
    void aBarrierCanBePolled() throws Exception {
        var barrier = client().recipes().barrier("b");
        assertThat(barrier.await(Duration.ZERO)).isTrue();
        barrier.set();
        assertThat(barrier.await(Duration.ZERO)).isFalse();
    }

    @Test
    void aCacheCanBeLargerThanAResponse() throws Exception {
        var options =
                ClientOptions.of(kind.start(cluster))
                        .withTimeout(TestCluster.TIMEOUT)
                        .withResponseBytesMax(50_000);
        var client = cluster.keep(BalsaClient.of(options));
        for (var i = 0; i < 10; i++) {
            client.keys().put("a/" + i, "x".repeat(20_000));
        }

        var cache = client.recipes().cache("a/");
        assertThat(cache.state().keyValues()).hasSize(10);

        var large = Stream.of("a/x", "a/y", "a/z").map(it -> Operation.put(it, "x".repeat(20_000)));
        client.keys().commit(Transaction.of(large.toArray(Operation[]::new)));
        awaitKeyWithEtcd(cache, "a/z");
        assertThat(cache.refresh(TestCluster.TIMEOUT)).isTrue();
        assertThat(cache.state().keyValues()).hasSize(13);
    }

    @Test
    void aCounterLosesNoConcurrentUpdate() throws Exception {
        var counter = client().recipes().counter("a");
        var all = new ArrayList<CompletableFuture<Void>>();
        for (var i = 0; i < 4; i++) {
            all.add(
                    CompletableFuture.runAsync(
                            () -> {
                                for (var j = 0; j < 10; j++) {
                                    counter.add(2);
                                }
                            },
                            Thread::startVirtualThread));
        }
        for (var each : all) {
            get(each);
        }
        assertThat(counter.get()).isEqualTo(80);
        assertThat(counter.compareAndSet(80, 1)).isTrue();
        assertThat(counter.compareAndSet(80, 2)).isFalse();
        assertThatThrownBy(() -> counter.add(Long.MAX_VALUE))
                .isInstanceOf(ArithmeticException.class);
    }

    @Test
    void servicesAreFoundInTurnWhileTheyAreRegistered() throws Exception {
        var registry = client().recipes().withTtl(LONG).registry("services");
        var found = cluster.keep(registry.discover("web"));
        assertThat(found.next()).isEmpty();
        var one = cluster.keep(registry.register("web", "10.0.0.1:80", () -> true));
        var metadata = Map.of("zone", "b", "version", "2.1");
        try (var two = registry.register("web", "10.0.0.2:80", metadata, () -> true)) {
            TestCluster.await(() -> found.all().size() == 2);
            TestCluster.await(() -> isReused(found::all));
            assertThat(List.of(found.next().orElseThrow(), found.next().orElseThrow()))
                    .containsExactlyInAnyOrder(one.instance(), two.instance());
        }
        TestCluster.await(() -> found.all().equals(List.of(one.instance())));
    }

    private record Web(long port, Duration timeout) {
        static Web of(ConfigurationValues settings) {
            return new Web(
                    settings.number("port", 80),
                    settings.duration("timeout", Duration.ofSeconds(1)));
        }
    }

    @Test
    void aConfigurationChangesAtomicallyAndOnlyToValidValues() throws Exception {
        var client = client();
        var keys = client.keys();
        var web = cluster.keep(client.recipes().configuration("config/web/", Web::of));
        var seen = new LinkedBlockingQueue<Web>();
        web.onChange(seen::add);
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo(new Web(80, Duration.ofSeconds(1)));

        keys.commit(
                Transaction.of(
                        Operation.put("config/web/port", "8080"),
                        Operation.put("config/web/timeout", "PT5S")));
        var changed = new Web(8080, Duration.ofSeconds(5));
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo(changed);

        keys.put("config/web/port", "http");
        TestCluster.await(() -> web.error().isPresent());
        assertThat(web.error().orElseThrow()).hasMessage("port is 'http', not a whole number");
        assertThat(web.current()).isEqualTo(changed);
        keys.put("config/web/port", "8080");
        TestCluster.await(() -> web.error().isEmpty());
        assertThat(seen).isEmpty();
    }

    @Test
    void aCacheIsExactAtARevisionAlsoAfterACompactionThatItMissed() throws Exception {
        var endpoint = kind.start(cluster);
        var proxy = cluster.keep(new FaultProxy());
        proxy.forwardTo(Endpoint.parse(endpoint).port());
        var keys = client(endpoint).keys();
        keys.put("a/1", "1");
        keys.put("a/gone", "1");
        var cache = cluster.keep(client("127.0.0.1:" + proxy.port()).recipes().cache("a/"));
        assertThat(cache.get("a/1").orElseThrow().text()).isEqualTo("1");

        var elsewhere = keys.put("b", "1").origin().revision();
        assertThat(cache.await(elsewhere, TestCluster.TIMEOUT)).isTrue();
        assertThat(cache.refresh(TestCluster.TIMEOUT)).isTrue();

        proxy.cut();
        keys.delete("a/gone");
        keys.put("a/2", "2");
        var last = keys.put("a/1", "3").origin().revision();
        keys.compact(last);
        proxy.heal();

        awaitKeyWithEtcd(cache, "a/2");
        assertThat(cache.await(last, TestCluster.TIMEOUT)).isTrue();
        var state = cache.state();
        assertThat(state.revision()).isGreaterThanOrEqualTo(last);
        assertThat(List.copyOf(state.keyValues().values()))
                .isEqualTo(keys.range(KeyRange.startingWith("a/")).keyValues());
        assertThat(state.keyValues()).hasSize(2);
    }

    @Test
    void aNewCacheListenerSeesTheLatestStateLast() throws Exception {
        var client = client();
        var cache = cluster.keep(client.recipes().cache("a/"));
        var sizes = new CopyOnWriteArrayList<Integer>();

        cache.onChange(state -> {
            if (state.keyValues().isEmpty()) {
                client.keys().put("a/1", "");
                assertThat(cache.refresh(TestCluster.TIMEOUT)).isTrue();
            }
            sizes.add(state.keyValues().size());
        });

        TestCluster.await(() -> sizes.size() == 2);
        assertThat(sizes).containsExactly(0, 1);
    }

    @Test
    void aFencedFileRejectsAStaleToken(@TempDir Path directory) throws Exception {
        var recipes = client().recipes().withTtl(LONG);
        var file = new FencedFile(directory.resolve("report"));
        var first = recipes.lock("a").acquire();
        file.write(first, new byte[] {'1'});
        first.close();
        var second = recipes.lock("a").acquire();
        file.write(second, new byte[] {'2'});
        file.write(second, new byte[] {'3'});

        assertThatThrownBy(() -> file.write(first, new byte[] {'4'}))
                .isInstanceOf(StaleTokenException.class)
                .hasMessageContaining("fencing token 2 is stale, the latest holder has ");
        assertThat(Files.readString(directory.resolve("report"))).isEqualTo("3");
    }

    @Test
    void observesTheLeader() throws Exception {
        var election = client().recipes().withTtl(LONG).election("e");
        var seen = new LinkedBlockingQueue<String>();
        cluster.keep(election.observe())
                .onChange(leader -> seen.add(leader.map(key -> key.text()).orElse("-")));
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("-");

        var first = election.campaign("one");
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("one");
        assertThat(election.proclaim(first, "uno")).isTrue();
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("uno");
        first.close();
        assertThat(election.proclaim(first, "eins")).isFalse();
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("-");
    }

    /// Whether a list is not parsed for each call.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isReused(Supplier<List<?>> list) {
        var first = list.get();
        return first == list.get();
    }
}
