package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.client.call.DefaultClientRuntime;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.InProcessTransport;
import io.grpc.ManagedChannelBuilder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The application's threads and callbacks may block or starve. The client does not wait for them.
@Timeout(60)
class ApplicationThreadsIT {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final ClientOptions WRONG_PORT =
            ClientOptions.of("127.0.0.1:1").withTimeout(Duration.ofMillis(300));

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    private CompletableFuture<Void> testEnd() {
        var end = new CompletableFuture<Void>();
        cluster.keep(() -> end.complete(null));
        return end;
    }

    /// A connection is opened under a lock that the control thread needs too.
    @Test
    void aVirtualThreadDoesNotEnterTheLocksOfACall() throws Exception {
        var connecting = new CompletableFuture<Thread>();
        var transport =
                new InProcessTransport(
                        (member, _, _) -> {
                            connecting.complete(Thread.currentThread());
                            return ManagedChannelBuilder.forAddress(member.host(), member.port())
                                    .usePlaintext()
                                    .build();
                        },
                        true);
        var client =
                cluster.keep(BalsaClient.of(WRONG_PORT, transport, new DefaultClientRuntime()));

        Thread.startVirtualThread(() -> catchThrowable(() -> client.keys().get("a"))).join();

        assertThat(connecting.get().isVirtual()).isFalse();
    }

    @Test
    void writesThatFailTogetherDoNotWaitForEachOthersCallbacks() throws Exception {
        var keys = cluster.client(WRONG_PORT).asyncKeys();
        var end = testEnd();
        var failed = new CountDownLatch(2);

        for (var key : List.of("a", "b")) {
            var _ =
                    keys.put(key, "")
                            .whenCompleteAsync(
                                    (_, _) -> {
                                        failed.countDown();
                                        end.join();
                                    },
                                    Runnable::run);
        }

        failed.await();
    }

    @Test
    void aWatchListenerThatItsExecutorRunsInPlaceDoesNotHideALoss() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var held = client.recipes().withTtl(LONG).lock("a").acquire();
        var end = testEnd();
        var blocks = new CountDownLatch(1);
        Consumer<KeyChanges> listener =
                _ -> {
                    blocks.countDown();
                    end.join();
                };
        client.asyncKeys().watch(WatchQuery.of(KeyRange.of("b")), listener, Runnable::run);
        blocks.await();

        client.keys().delete(KeyRange.of(held.key()));

        assertThat(catchThrowable(held.end()::get)).hasMessageContaining("was deleted");
    }

    @Test
    void aLeaderWhoseClientIsClosedKeepsItsKeyUntilItsTaskHasReturned() throws Exception {
        var servers = List.of(cluster.alone());
        var client = cluster.client(servers);
        var other = cluster.client(servers);
        var lock = client.recipes().withTtl(LONG).lock("l").acquire();
        var leads = new CountDownLatch(1);
        var end = testEnd();
        client.recipes()
                .withTtl(LONG)
                .election("e")
                .run(
                        "me",
                        _ -> {
                            leads.countDown();
                            end.join();
                        });
        leads.await();

        var closed = Stream.generate(client::closeAsync).limit(2).toList();
        closed.forEach(CompletableFuture::join);

        assertThat(other.keys().get(lock.key())).isEmpty();
        assertThat(other.recipes().election("e").leader()).isPresent();
    }

    @Test
    void aWaitingCandidateWhoseClientIsClosedEndsWithoutAWarning() throws Exception {
        var server = cluster.alone();
        var other = cluster.client(List.of(server));
        other.recipes().election("e").campaign("other");
        var runtime = new RecordingRuntime();
        var options = ClientOptions.of(LiveCluster.endpoint(server));
        var client = BalsaClient.of(options.withTimeout(LiveCluster.TIMEOUT), runtime);
        var candidacy = client.recipes().withTtl(LONG).election("e").run("me", _ -> {});
        LiveCluster.await(() -> other.keys().range(KeyRange.startingWith("e/")).count() == 2);

        client.close();
        candidacy.close();

        assertThat(runtime.warnings).isEmpty();
        assertThat(other.keys().range(KeyRange.startingWith("e/")).count()).isOne();
    }

    private static final class RecordingRuntime implements ClientRuntime {
        private final ClientRuntime real = new DefaultClientRuntime();
        private final List<String> warnings = new CopyOnWriteArrayList<>();

        @Override
        public long nanoTime() {
            return real.nanoTime();
        }

        @Override
        public void control(Runnable task) {
            real.control(task);
        }

        @Override
        public void controlAfter(long nanos, Runnable task) {
            real.controlAfter(nanos, task);
        }

        @Override
        public void start(Runnable task) {
            real.start(task);
        }

        @Override
        public void startAfter(long nanos, Runnable task) {
            real.startAfter(nanos, task);
        }

        @Override
        public RandomGenerator random() {
            return real.random();
        }

        @Override
        public void log(Level level, String line, @Nullable Throwable failure) {
            if (level != Level.DEBUG) {
                warnings.add(line);
            }
        }

        @Override
        public void close() {
            real.close();
        }
    }

    @Test
    void aLeaderWhoseClientIsClosedResignsWhenItsTaskReturns() throws Exception {
        var servers = List.of(cluster.alone());
        var client = cluster.client(servers);
        var leads = new CountDownLatch(1);
        client.recipes()
                .withTtl(LONG)
                .election("e")
                .run(
                        "me",
                        _ -> {
                            leads.countDown();
                            catchThrowable(new CountDownLatch(1)::await);
                        });
        leads.await();

        client.close();

        assertThat(cluster.client(servers).recipes().election("e").leader()).isEmpty();
    }
}
