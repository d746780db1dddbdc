package io.balsa.server.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.WatchGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The Java client's counters and barriers, under contention and faults.
class CountersAndBarriersTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final SimulatedServer member = members.alone();
    private final ClientOptions options = ClientOptions.of(member.address());
    private final BalsaClient client = members.client().javaClient(options);
    private int calls;

    @Test
    void concurrentAdditionsOfAClientDoNotConflict() {
        var recipes = members.client().javaClient(options.withObserver(_ -> calls++)).recipes();

        var sums = Stream.generate(() -> recipes.counter("c").addAsync(1)).limit(100).toList();

        assertThat(sums.stream().map(members::await))
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 100).boxed().toList());
        assertThat(calls).isLessThan(10);
    }

    @Test
    void anAdditionThatOverflowsFailsAlone() {
        var counter = client.recipes().counter("c");

        var sums = LongStream.of(1, 1, Long.MAX_VALUE, 1).mapToObj(counter::addAsync).toList();

        assertThatThrownBy(() -> members.await(sums.get(2))).hasMessageContaining("overflow");
        assertThat(members.await(sums.get(3))).isEqualTo(3);
    }

    /// The observer runs between the counter's read and its write.
    @Test
    void anAdditionThatAlwaysConflictsTimesOut() {
        var rival = client.asyncKeys();
        var slow =
                options.withTimeout(Duration.ofSeconds(1))
                        .withObserver(attempt -> {
                            if (attempt.method().endsWith("Range")) {
                                members.await(rival.put("c", "7"));
                            }
                        });

        var sum = members.client().javaClient(slow).recipes().counter("c").addAsync(1);

        assertThatThrownBy(() -> members.await(sum)).hasMessageContaining("timed out");
    }

    @Test
    void aBarrierOutlastsAnOutageThatBeginsBeforeItsWatch() {
        var barrier = client.recipes().barrier("b");
        members.await(barrier.setAsync());
        var proxy = new RequestProxy(members.client());
        proxy.hold(WatchGrpc.getWatchMethod());
        CompletableFuture<Void> passed = proxy.client(options).recipes().barrier("b").awaitAsync();

        members.advance(Duration.ofMinutes(1));
        proxy.pass(WatchGrpc.getWatchMethod());
        members.await(barrier.releaseAsync());

        members.await(passed::isDone);
        assertThat(passed).isCompletedWithValue(null);
    }
}
