package io.balsa.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

class ClientLogTest {
    private static final Endpoint MEMBER = Endpoint.parse("one:2379");

    private final Recording runtime = new Recording();
    private final ClientLog log = new ClientLog(runtime);

    private void failFor(int seconds, FailureReason reason) {
        var failure = new CallFailure(reason, MEMBER + ": why", false);
        for (var attempt = 0; attempt < 100 * seconds; attempt++) {
            log.onFailure(MEMBER, failure);
            runtime.now += MILLISECONDS.toNanos(10);
        }
    }

    @Test
    void ordinaryRetriesLogOneDebugLinePerSecond() {
        failFor(9, FailureReason.NO_LEADER);
        log.onSuccess(MEMBER);
        failFor(9, FailureReason.UNREACHABLE);
        runtime.now += HOURS.toNanos(1);
        failFor(9, FailureReason.UNREACHABLE);
        failFor(20, FailureReason.NOT_LEADER);

        assertThat(runtime.lines).hasSize(47).containsOnly("DEBUG attempt failed: one:2379: why");
    }

    @Test
    void anOutageLogsOneWarningPerMinuteAndItsRecovery() {
        failFor(120, FailureReason.UNREACHABLE);
        log.onSuccess(MEMBER);
        log.onSuccess(MEMBER);

        assertThat(runtime.lines)
                .filteredOn(line -> !line.startsWith("DEBUG"))
                .containsExactly(
                        "WARNING member has been failing for 10 s: one:2379: why",
                        "WARNING member has been failing for 70 s: one:2379: why",
                        "INFO member has recovered: one:2379");
    }

    @Test
    void leasesThatAreLostTogetherAreOneWarning() {
        log.onLeaseLost(new CallFailure(FailureReason.TIMED_OUT, "first", false));
        log.onLeaseLost(new CallFailure(FailureReason.TIMED_OUT, "second", false));

        assertThat(runtime.lines).containsExactly("WARNING lease lost: first");
    }

    private static final class Recording implements ClientRuntime {
        private final List<String> lines = new ArrayList<>();
        private long now;

        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public void log(Level level, String line, @Nullable Throwable failure) {
            lines.add(level + " " + line);
        }

        @Override
        public void control(Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void controlAfter(long nanos, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void start(Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void startAfter(long nanos, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RandomGenerator random() {
            throw new UnsupportedOperationException();
        }
    }
}
