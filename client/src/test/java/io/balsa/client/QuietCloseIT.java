package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.call.DefaultClientRuntime;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.testkit.TestCluster;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;

/// An application that shuts down in order has nothing in its log.
class QuietCloseIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void candidatesThatDoNotLeadLeaveWithoutAWarning() throws Exception {
        var options =
                ClientOptions.of(TestCluster.endpoint(cluster.alone()))
                        .withTimeout(TestCluster.TIMEOUT);
        var leader = cluster.keep(BalsaClient.of(options));
        cluster.keep(leader.recipes().election("e").campaign("leader"));
        var queue = KeyRange.startingWith("e/");
        var runtime = new Recording(new DefaultClientRuntime(), new CopyOnWriteArrayList<>());
        var client = BalsaClient.of(options, runtime);
        var closedFirst = client.recipes().election("e").run("a", _ -> {});
        var closedLast = client.recipes().election("e").run("b", _ -> {});
        TestCluster.await(() -> leader.keys().range(queue).count() == 3);

        closedFirst.close();
        client.close();
        closedLast.close();

        TestCluster.await(() -> leader.keys().range(queue).count() == 1);
        assertThat(runtime.warnings()).isEmpty();
    }

    private record Recording(ClientRuntime real, List<String> warnings) implements ClientRuntime {
        @Override
        public void log(Level level, String line, @Nullable Throwable failure) {
            if (level.getSeverity() >= Level.WARNING.getSeverity()) {
                warnings.add(line);
            }
        }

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
        public void close() {
            real.close();
        }
    }
}
