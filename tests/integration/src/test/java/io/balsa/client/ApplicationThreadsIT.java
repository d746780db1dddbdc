package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.client.call.Clients;
import io.balsa.client.call.DefaultClientRuntime;
import io.balsa.client.internal.ClientRuntime.InProcessTransport;
import io.balsa.server.Server;
import io.grpc.ManagedChannelBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The application's threads and callbacks may block or starve. The client does not wait for them.
class ApplicationThreadsIT {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final ClientOptions WRONG_PORT =
            ClientOptions.of("127.0.0.1:1").withTimeout(LONG);

    @RegisterExtension final LiveCluster cluster = new LiveCluster();
    private final ManualClock clock = new ManualClock();

    /// A closing client gives up after 2 s, so tests of closing stop its clock.
    private BalsaClient clientOnTheClock(Server server) {
        return cluster.keep(clock.client(LiveCluster.options(server)));
    }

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
                cluster.keep(Clients.inProcess(WRONG_PORT, transport, new DefaultClientRuntime()));

        Thread.startVirtualThread(new FutureTask<>(() -> client.keys().get("a")));

        assertThat(connecting.get().isVirtual()).isFalse();
    }

    @Test
    void writesThatFailTogetherDoNotWaitForEachOthersCallbacks() throws Exception {
        var keys = cluster.keep(clock.client(WRONG_PORT)).asyncKeys();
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
        clock.advance(LONG.multipliedBy(96).dividedBy(100)); // Only opening the session times out.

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
        var server = cluster.alone();
        var client = clientOnTheClock(server);
        var other = cluster.client(List.of(server));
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

        clock.stop();
        var closed = Stream.generate(client::closeAsync).limit(2).toList();
        LiveCluster.await(() -> other.keys().get(lock.key()).isEmpty());
        assertThat(closed).noneMatch(CompletableFuture::isDone);
        LiveCluster.await(() -> {
            clock.advance(Duration.ofSeconds(2));
            return closed.stream().allMatch(CompletableFuture::isDone);
        });

        assertThat(other.recipes().election("e").leader()).isPresent();
    }

    @Test
    void waitingCandidatesLeaveWithoutAWarning() throws Exception {
        var server = cluster.alone();
        var other = cluster.client(List.of(server));
        other.recipes().withTtl(LONG).election("e").campaign("other");
        var queue = KeyRange.startingWith("e/");
        var client = clientOnTheClock(server);
        var election = client.recipes().withTtl(LONG).election("e");
        var closedFirst = election.run("a", _ -> {});
        var closedLast = election.run("b", _ -> {});
        LiveCluster.await(() -> other.keys().range(queue).count() == 3);

        clock.stop();
        closedFirst.close();
        LiveCluster.await(() -> other.keys().range(queue).count() == 2);
        client.close();
        closedLast.close();

        assertThat(clock.lines()).isEmpty();
        assertThat(other.keys().range(queue).count()).isOne();
    }

    @Test
    void aLeaderWhoseClientIsClosedResignsWhenItsTaskReturns() throws Exception {
        var server = cluster.alone();
        var client = clientOnTheClock(server);
        var leads = new CountDownLatch(1);
        client.recipes()
                .withTtl(LONG)
                .election("e")
                .run(
                        "me",
                        _ -> {
                            leads.countDown();
                            var _ = catchThrowable(new CountDownLatch(1)::await);
                        });
        leads.await();

        clock.stop();
        client.close();

        assertThat(cluster.client(List.of(server)).recipes().election("e").leader()).isEmpty();
    }

    @Test
    void closedClientsLeaveNoThreads() throws Exception {
        var server = cluster.alone();
        var threads = new ThreadGroup("clients");
        Runnable twentyClients =
                () -> {
                    for (var i = 0; i < 20; i++) {
                        try (var client = BalsaClient.of(LiveCluster.options(server))) {
                            client.connection().onChange(_ -> {});
                            client.keys().put("k", "1");
                        }
                    }
                };

        Thread.ofPlatform().group(threads).start(twentyClients).join();

        var written = cluster.client(List.of(server)).keys().get("k").orElseThrow();
        assertThat(written.version()).isEqualTo(20);
        LiveCluster.await(() -> threads.activeCount() == 0);
    }
}
