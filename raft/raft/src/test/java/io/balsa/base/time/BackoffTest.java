package io.balsa.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

class BackoffTest {
    private final Backoff backoff = new Backoff(1_000, 5_000);

    @Test
    void doublesUpToItsLimit() {
        assertThat(IntStream.range(0, 4).mapToLong(backoff::nanos))
                .containsExactly(1_000L, 2_000L, 4_000L, 5_000L);
        assertThat(IntStream.range(3, 200).mapToLong(backoff::nanos)).containsOnly(5_000L);
    }

    @Test
    void jitterTakesAwayUpToHalf() {
        var random = new SplittableRandom(3);
        var pauses = IntStream.range(0, 100).mapToObj(_ -> backoff.nanos(1, random)).toList();

        assertThat(pauses)
                .allMatch(nanos -> nanos >= 1_000 && nanos <= 2_000)
                .anyMatch(nanos -> nanos < 1_100)
                .anyMatch(nanos -> nanos > 1_900);
    }
}
