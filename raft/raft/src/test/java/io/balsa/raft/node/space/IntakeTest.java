package io.balsa.raft.node.space;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

class IntakeTest {
    private static final long PORTION = 100;

    private final Intake intake = new Intake();
    private final CompletableFuture<Void> reclaimed = new CompletableFuture<>();

    private void renew(int second, long spareBytes, boolean isShortening) {
        intake.renew(SECONDS.toNanos(second), spareBytes, PORTION, isShortening, () -> reclaimed);
    }

    private void takeAndStore(long bytes) {
        intake.take(bytes);
        intake.onStored(bytes);
    }

    @Test
    void entriesThatAreNotStoredYetCountAgainstTheSpareRoom() {
        intake.take(300);

        renew(0, 1_000, false);

        assertThat(intake.room()).isEqualTo(700);
    }

    @Test
    void theNextPortionWaitsUntilNothingMoreCanBeFreed() {
        renew(0, 0, false);
        takeAndStore(PORTION);

        renew(1, 0, false);
        assertThat(intake.room()).isZero();
        reclaimed.complete(null);
        renew(2, 0, true);
        assertThat(intake.room()).isZero();
        renew(3, 0, false);
        assertThat(intake.room()).isEqualTo(PORTION);
    }

    @Test
    void aFullDiskThatGetsNowhereStillTakesEntriesPeriodically() {
        var seconds =
                IntStream.range(0, 12)
                        .filter(second -> {
                            renew(second, 0, false);
                            var room = intake.room();
                            takeAndStore(room);
                            return room > 0;
                        });

        assertThat(seconds).containsExactly(0, 5, 10);
    }
}
