package io.balsa.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.shedlock.example.DailyReport;
import io.balsa.testkit.TestCluster;

import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The contract of a ShedLock provider.
class BalsaLockProviderIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(50);

    @RegisterExtension final TestCluster cluster = new TestCluster();

    private String endpoint;
    private BalsaClient client;
    private BalsaLockProvider provider;

    @BeforeEach
    void start() throws Exception {
        endpoint = TestCluster.endpoint(cluster.alone());
        client = cluster.keep(BalsaClient.of(endpoint));
        provider = new BalsaLockProvider(client);
    }

    private Optional<SimpleLock> lock(String name, Duration most, Duration least) {
        return provider.lock(new LockConfiguration(ClockProvider.now(), name, most, least));
    }

    private Optional<SimpleLock> lock(String name) {
        return lock(name, LONG, Duration.ZERO);
    }

    private void awaitRelease(String name) {
        TestCluster.await(() -> client.keys().get("shedlock/" + name).isEmpty());
    }

    @Test
    void aLockIsExclusiveUntilItIsReleased() {
        var lock = lock("a").orElseThrow();
        assertThat(lock("a")).isEmpty();
        assertThat(lock("b")).isPresent();

        lock.unlock();
        lock("a").orElseThrow().unlock();
        assertThat(client.leases().list()).hasSize(1); // The lease of b.
    }

    @Test
    void anInterruptedTaskReleasesItsLock() {
        var lock = lock("a", LONG, SHORT).orElseThrow();

        Thread.currentThread().interrupt();
        try {
            lock.unlock();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        awaitRelease("a");
    }

    /// What is left of `lockAtLeastFor` may be shorter than a write takes.
    @Test
    void aLockIsReleasedJustBeforeItsLeastTimeIsOver() {
        ClockProvider.setClock(Clock.fixed(ClockProvider.now(), ZoneOffset.UTC));
        try {
            for (var i = 0; i < 100; i++) {
                lock("a" + i, LONG, Duration.ofMillis(1)).orElseThrow().unlock();
            }
        } finally {
            ClockProvider.setClock(Clock.systemUTC());
        }

        TestCluster.await(() -> client.leases().list().isEmpty());
    }

    /// As after an extension whose response was lost.
    @Test
    void aLockIsReleasedAlthoughItsKeyHasAnotherLease() {
        var lock = lock("a").orElseThrow();
        client.keys().put("shedlock/a", "", client.leases().grant(LONG).id());

        lock.unlock();

        assertThat(lock("a")).isPresent();
    }

    @Test
    void aLockExpires() {
        var lock = lock("a", SHORT, Duration.ZERO).orElseThrow();
        awaitRelease("a");
        var next = lock("a");
        assertThat(next).isPresent();

        lock.unlock();
        assertThat(lock("a")).isEmpty();
    }

    @Test
    void aHolderWhoseKeyWasDeletedCannotTouchTheNextOne() {
        var first = lock("a").orElseThrow();
        client.keys().delete("shedlock/a");
        var second = lock("a").orElseThrow();
        client.keys().delete("shedlock/a");
        assertThat(lock("a")).isPresent();

        first.unlock();

        assertThat(second.extend(LONG, Duration.ZERO)).isEmpty();
        assertThat(lock("a")).isEmpty();
        assertThat(lock("a/b")).isPresent();
    }

    @Test
    void theDocumentedExampleRunsItsTaskOnce() {
        DailyReport.main(new String[] {endpoint});
        DailyReport.main(new String[] {endpoint});

        assertThat(client.recipes().counter("reports-sent").get()).isEqualTo(1);
    }

    @Test
    void aLockMayBeShorterThanItsWrite() {
        for (var i = 0; i < 20; i++) {
            assertThat(lock("a" + i, Duration.ofMillis(1), Duration.ZERO)).isPresent();
            awaitRelease("a" + i);
        }
    }

    @Test
    void aLockIsHeldForItsMinimumTime() {
        lock("a", LONG, LONG).orElseThrow().unlock();
        assertThat(lock("a")).isEmpty();

        lock("b", LONG, Duration.ofSeconds(1)).orElseThrow().unlock();
        awaitRelease("b");
        assertThat(lock("b")).isPresent();
    }

    @Test
    void aLockCanBeExtendedWhileItIsHeld() {
        var lock = lock("a", Duration.ofSeconds(20), Duration.ZERO).orElseThrow();
        var extended = lock.extend(LONG, Duration.ZERO).orElseThrow();
        assertThat(lock("a")).isEmpty();
        extended.unlock();

        var brief = lock("a", SHORT, Duration.ZERO).orElseThrow();
        awaitRelease("a");
        assertThat(brief.extend(LONG, Duration.ZERO)).isEmpty();
        assertThat(lock("a")).isPresent();
    }

    @Test
    void aTaskRunsOnceAtATime() throws Exception {
        var executor = new DefaultLockingTaskExecutor(provider);
        var running = new AtomicInteger();
        var most = new AtomicInteger();
        var all = new ArrayList<CompletableFuture<Void>>();
        for (var i = 0; i < 20; i++) {
            all.add(
                    CompletableFuture.runAsync(() ->
                            executor.executeWithLock(
                                    (Runnable)
                                            () -> {
                                                most.accumulateAndGet(
                                                        running.incrementAndGet(), Math::max);
                                                running.decrementAndGet();
                                            },
                                    new LockConfiguration(
                                            ClockProvider.now(), "task", LONG, Duration.ZERO))));
        }
        for (var each : all) {
            each.get(60, TimeUnit.SECONDS);
        }
        assertThat(most).hasValue(1);
    }
}
