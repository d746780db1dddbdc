package io.balsa.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;
import io.balsa.client.ManualClock;
import io.balsa.raft.testkit.network.FaultProxy;
import io.balsa.server.Server;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// Faults of locks and elections that need threads or processes. `LockRecipesTest` has the others,
/// in virtual time.
@Order(2) // Slow classes start first.
class LockFaultsIT {
    /// Silences Logback's status messages about its configuration.
    private static final String QUIET =
            "-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener";

    private static final Duration LONG = Duration.ofMinutes(10);

    @RegisterExtension final TestCluster cluster = new TestCluster();
    private final ManualClock clock = new ManualClock();

    private BalsaClient client(String... endpoints) {
        return cluster.keep(
                BalsaClient.of(ClientOptions.of(endpoints).withTimeout(TestCluster.TIMEOUT)));
    }

    private BalsaClient clientOnTheClock(FaultProxy proxy) {
        var options = ClientOptions.of("127.0.0.1:" + proxy.port());
        return cluster.keep(clock.client(options.withTimeout(TestCluster.TIMEOUT)));
    }

    private FaultProxy proxy(Server server) {
        var proxy = cluster.keep(new FaultProxy());
        proxy.forwardTo(server.clientAddress().port());
        return proxy;
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    @Test
    void theTimeoutOfARefreshHoldsWhileTheClientIsCutOff() throws Exception {
        var proxy = proxy(cluster.alone());
        var cache = client("127.0.0.1:" + proxy.port()).recipes().cache("a/");

        proxy.cut();

        assertThat(cache.refresh(Duration.ofMillis(200))).isFalse();
    }

    @Test
    void anInterruptedWaiterLeavesNoKeyBehind() throws Exception {
        var client = client(TestCluster.endpoint(cluster.alone()));
        var lock = client.recipes().withTtl(LONG).lock("a");
        var first = get(lock.acquireAsync());
        var failure = new AtomicReference<CallFailure>();
        var waiting =
                new Thread(
                        () -> failure.set(catchThrowableOfType(CallFailure.class, lock::acquire)));
        waiting.start();
        TestCluster.await(() -> queue(client) == 2);

        waiting.interrupt();
        waiting.join();

        assertThat(failure.get().reason()).isEqualTo(FailureReason.INTERRUPTED);
        TestCluster.await(() -> queue(client) == 1);
        first.close();
        assertThat(lock.tryAcquire(Duration.ZERO)).isPresent();
    }

    private static long queue(BalsaClient client) {
        return client.keys().range(KeyRange.startingWith("a/")).count();
    }

    @Test
    void aHolderWithARevokedLeaseDoesNotReleaseItsSuccessor() throws Exception {
        var client = client(TestCluster.endpoint(cluster.alone()));
        var lock = client.recipes().withTtl(LONG).lock("a");
        var first = get(lock.acquireAsync());
        var second = lock.acquireAsync();
        var lease = client.keys().get(first.key()).orElseThrow().lease();

        client.leases().revoke(lease);

        assertThat(get(second).state()).isEqualTo(LeaseState.HELD);
        TestCluster.await(() -> first.state() == LeaseState.LOST);
        first.close();
        assertThat(client.keys().get(get(second).key())).isPresent();
    }

    @Test
    void aCandidateWhoComesBackLeadsOnlyAfterTheOthers() throws Exception {
        var server = cluster.alone();
        var proxy = proxy(server);
        var cutOff = clientOnTheClock(proxy);
        var other = client(TestCluster.endpoint(server));
        try (var first = run(cutOff, "first")) {
            TestCluster.await(first::isLeading);
            try (var second = run(other, "second")) {
                proxy.cut();
                clock.advance(LONG);
                var expired = other.recipes().election("e").leader().orElseThrow().lease();
                other.leases().revoke(expired);
                TestCluster.await(second::isLeading);
                assertThat(first.isLeading()).isFalse();
                proxy.heal();
                TestCluster.await(
                        () -> other.keys().range(KeyRange.startingWith("e/")).count() == 2);
                assertThat(first.isLeading()).isFalse();
                assertThat(other.recipes().election("e").leader().orElseThrow().text())
                        .isEqualTo("second");
            }
            TestCluster.await(first::isLeading);
        }
        assertThat(other.recipes().election("e").leader()).isEmpty();
    }

    @Test
    void blockedListenersAndCallbacksDelayNoSignalOfALoss() throws Exception {
        var server = cluster.alone();
        var proxy = proxy(server);
        var recipes = clientOnTheClock(proxy).recipes().withTtl(LONG);
        var testEnd = new CompletableFuture<Void>();
        var leading = new CompletableFuture<HeldLock>();
        var interrupted = new CompletableFuture<Void>();
        cluster.keep(() -> testEnd.complete(null));
        cluster.keep(
                recipes.election("e")
                        .run(
                                "me",
                                leadership -> {
                                    leading.complete(leadership);
                                    var _ = catchThrowable(new CountDownLatch(1)::await);
                                    interrupted.complete(null);
                                }));
        var leadership = get(leading);
        var blocked = new CompletableFuture<Void>();
        var lost = new CompletableFuture<Void>();
        leadership.onChange(state -> {
            if (state != LeaseState.HELD) {
                blocked.complete(null);
                testEnd.join();
            }
        });
        leadership.onChange(state -> {
            if (state == LeaseState.LOST) {
                lost.complete(null);
            }
        });
        var _ = leadership.end().whenComplete((_, _) -> testEnd.join());
        var ended = leadership.end().exceptionally(_ -> null);
        var _ = leadership.end().whenComplete((_, _) -> testEnd.join());

        proxy.cut();
        clock.advance(LONG.multipliedBy(2).dividedBy(3));
        get(blocked);
        clock.advance(LONG.dividedBy(3));

        get(CompletableFuture.allOf(interrupted, lost, ended));
        proxy.heal();
    }

    private static Candidacy run(BalsaClient client, String name) {
        return client.recipes()
                .withTtl(LONG)
                .election("e")
                .run(
                        name,
                        leadership -> {
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException over) {
                                // Leadership is lost, or the candidacy was closed.
                            }
                        });
    }

    /// The clock of a paused process keeps running, so it sees the loss as soon as it resumes.
    @Test
    void aProcessThatWasPausedDoesNotWriteWhatTheNextHolderProtects() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process =
                new ProcessBuilder(
                                java,
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-XX:TieredStopAtLevel=1",
                                QUIET,
                                PausedHolder.class.getName(),
                                endpoint)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        cluster.keep(process::destroyForcibly);
        var output = process.inputReader(StandardCharsets.UTF_8);
        assertThat(output.readLine()).isEqualTo("HELD");

        signal("STOP", process);
        var client = client(endpoint);
        var next = get(client.recipes().withTtl(LONG).lock("a").acquireAsync());
        signal("CONT", process);

        assertThat(resumeAndRead(process, output)).isEqualTo("LOST, written: false");
        assertThat(next.state()).isEqualTo(LeaseState.HELD);
        assertThat(client.keys().text("protected")).isEmpty();
    }

    private static String resumeAndRead(Process process, BufferedReader output) throws Exception {
        try (var input = process.outputWriter(StandardCharsets.UTF_8)) {
            input.write("go on\n");
        }
        return output.readLine();
    }

    private static void signal(String name, Process process) throws Exception {
        var kill = List.of("kill", "-" + name, "" + process.pid());
        assertThat(new ProcessBuilder(kill).start().waitFor()).isZero();
    }

    @Test
    void anInterruptedJavaLockKeepsItsPlaceInTheQueue() throws Exception {
        var client = client(TestCluster.endpoint(cluster.alone()));
        var lock = client.recipes().withTtl(LONG).lock("a");
        var first = get(lock.acquireAsync());
        var keptItsInterrupt = new CompletableFuture<Boolean>();
        var waiting =
                new Thread(() -> {
                    lock.asJavaLock().lock();
                    keptItsInterrupt.complete(Thread.currentThread().isInterrupted());
                });
        waiting.start();
        TestCluster.await(() -> queue(client) == 2);
        var later = lock.acquireAsync();
        TestCluster.await(() -> queue(client) == 3);

        waiting.interrupt();
        TestCluster.await(
                () -> !waiting.isInterrupted() && waiting.getState() == Thread.State.WAITING);
        first.close();

        get(CompletableFuture.anyOf(keptItsInterrupt, later));
        assertThat(later).isNotDone();
        assertThat(keptItsInterrupt).isCompletedWithValue(true);
    }
}
