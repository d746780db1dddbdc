package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.network.FaultProxy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One client under the load of a large application, at three members with default limits.
@Tag("nightly")
@Timeout(900)
class ClientLoadIT {
    private static final int MANY = 10_000;

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void tenThousandWatchesLeaveASilentMemberAndALockStaysHeld() throws Exception {
        var servers = cluster.three();
        var proxy = cluster.keep(new FaultProxy());
        proxy.forwardTo(servers.getFirst().clientAddress().port());
        var client =
                cluster.client(
                        ClientOptions.of(
                                "127.0.0.1:" + proxy.port(), LiveCluster.endpoints(servers)));
        var writer = cluster.client(servers).keys();
        var lock = client.recipes().lock("lock").acquire();
        var changes = new AtomicIntegerArray(MANY);
        for (var i = 0; i < MANY; i++) {
            var number = i;
            client.asyncKeys()
                    .watch(
                            WatchQuery.of(KeyRange.of("k" + i % 100)).from(lock.fencingToken()),
                            batch -> changes.addAndGet(number, batch.changes().size()));
        }

        changeAllKeys(writer, changes, 1);
        proxy.stallAfter(0);
        changeAllKeys(writer, changes, 2);

        assertThat(lock.state()).isNotEqualTo(LeaseState.LOST);
    }

    private static void changeAllKeys(Keys writer, AtomicIntegerArray changes, int count) {
        IntStream.range(0, 100).forEach(key -> writer.put("k" + key, ""));
        LiveCluster.await(() -> IntStream.range(0, MANY).allMatch(i -> changes.get(i) == count));
    }

    @Test
    void aThousandThreadsInBlockingPutsAllSucceed() throws Exception {
        var keys = cluster.client(cluster.three()).keys();
        Callable<List<KvResponse.Put>> threePuts =
                () -> Stream.generate(() -> keys.put("k", "")).limit(3).toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var puts :
                    threads.invokeAll(Stream.generate(() -> threePuts).limit(1_000).toList())) {
                assertThat(puts.get()).hasSize(3);
            }
        }

        assertThat(keys.get("k").orElseThrow().version()).isEqualTo(3_000);
    }
}
