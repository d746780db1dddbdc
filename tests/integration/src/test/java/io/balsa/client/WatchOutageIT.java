package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.call.DefaultClientRuntime;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.raft.testkit.network.FaultProxy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/// Watches at a real member, through outages that take minutes or hours by the client's clock.
class WatchOutageIT {
    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    private final Machine machine = new Machine();
    private final FaultProxy network = cluster.keep(new FaultProxy());
    private final String endpoint = "127.0.0.1:" + network.port();
    private final List<String> shown = new CopyOnWriteArrayList<>();
    private Keys writer;
    private BalsaClient client;

    @BeforeEach
    void start() throws Exception {
        var server = cluster.alone();
        network.forwardTo(server.clientAddress().port());
        writer = cluster.client(List.of(server)).keys();
        var options = ClientOptions.of(endpoint).withTimeout(LiveCluster.TIMEOUT);
        client = cluster.keep(BalsaClient.of(options, machine));
    }

    private KeyWatch watchFirstWrite() {
        var query = WatchQuery.of(KeyRange.of("k")).from(writer.put("k", "1").origin().revision());
        var watch = client.asyncKeys().watch(query, this::show);
        LiveCluster.await(() -> shown.contains("1"));
        return watch;
    }

    private void show(KeyChanges changes) {
        changes.changes().forEach(change -> shown.add(change.current().text()));
    }

    @Test
    void resumesAfterATenMinuteOutage() {
        var watch = watchFirstWrite();

        machine.skipsWaits = true;
        network.cut();
        writer.put("k", "2");
        var end = machine.nanoTime() + Duration.ofMinutes(10).toNanos();
        LiveCluster.await(() -> machine.nanoTime() - end > 0 || watch.end().isDone());
        machine.skipsWaits = false;
        network.heal();
        writer.put("k", "3");

        LiveCluster.await(() -> shown.contains("3") || watch.end().isDone());
        assertThat(shown).containsExactly("1", "2", "3");
        assertThat(machine.lines)
                .allMatch(line -> line.contains(endpoint))
                .anyMatch(line -> line.startsWith("WARNING"))
                .contains("INFO member has recovered: " + endpoint);
    }

    @Test
    void resumesAfterALongSuspend() {
        var watch = watchFirstWrite();

        sleepDuring(() -> writer.put("k", "2"));
        writer.put("k", "3");

        LiveCluster.await(() -> shown.contains("3") || watch.end().isDone());
        assertThat(shown).containsExactly("1", "2", "3");
    }

    @Test
    void aCacheReloadsAfterACompactionDuringASuspend() {
        writer.put("k/old", "");
        var cache = cluster.keep(client.recipes().cache("k/"));

        sleepDuring(() -> {
            writer.delete("k/old");
            writer.compact(writer.put("k/new", "").origin().revision());
        });

        LiveCluster.await(() -> cache.get("k/new").isPresent());
        assertThat(cache.get("k/old")).isEmpty();
    }

    /// No task of the client runs, and the member drops the connection.
    private void sleepDuring(Runnable night) {
        machine.awake = new CompletableFuture<>();
        network.cut();
        night.run();
        machine.skippedNanos.addAndGet(Duration.ofHours(8).toNanos());
        network.heal();
        machine.awake.complete(null);
    }

    /// Real threads, and a clock that can skip time.
    private static final class Machine implements ClientRuntime {
        private final ClientRuntime real = new DefaultClientRuntime();
        private final AtomicLong skippedNanos = new AtomicLong();
        private final List<String> lines = new CopyOnWriteArrayList<>();
        private volatile CompletableFuture<Void> awake = CompletableFuture.allOf();
        private volatile boolean skipsWaits;

        @Override
        public long nanoTime() {
            return real.nanoTime() + skippedNanos.get();
        }

        @Override
        public void start(Runnable task) {
            var _ = awake.thenRun(() -> real.start(task));
        }

        @Override
        public void startAfter(long nanos, Runnable task) {
            controlAfter(nanos, () -> start(task));
        }

        @Override
        public void control(Runnable task) {
            var _ = awake.thenRun(() -> real.control(task));
        }

        @Override
        public void controlAfter(long nanos, Runnable task) {
            if (skipsWaits) {
                skippedNanos.addAndGet(nanos);
                control(task);
            } else {
                real.controlAfter(nanos, () -> control(task));
            }
        }

        @Override
        public RandomGenerator random() {
            return real.random();
        }

        @Override
        public void log(Level level, String line, @Nullable Throwable failure) {
            lines.add(level + " " + line);
        }
    }
}
