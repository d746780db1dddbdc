package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientOptions.Backoff;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.SplittableRandom;

class ClientOptionsTest {
    @Test
    void rejectInvalidValues() {
        assertThatThrownBy(ClientOptions::of).hasMessage("0 endpoints: expected 1 to 64");
        assertThatThrownBy(() -> ClientOptions.of("h:1").withTimeout(Duration.ZERO))
                .hasMessageContaining("must be positive");
        assertThatThrownBy(() -> ClientOptions.of("h:1").withPendingWritesMax(257))
                .hasMessage(
                        "257 pending writes: the store caches at most 256 responses per session");
        assertThatThrownBy(() -> new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .hasMessageContaining("must be positive and not above the maximum");
        assertThatThrownBy(() -> RangeQuery.of(KeyRange.ALL).limit(-1))
                .hasMessage("invalid limit -1: use 0 for no limit");
    }

    @Test
    void backOffExponentiallyUpToAMaximum() {
        var backoff = new Backoff(Duration.ofNanos(100), Duration.ofNanos(1_000));
        var random = new SplittableRandom(1);
        for (var i = 0; i < 1_000; i++) {
            assertThat(backoff.nanos(0, random)).isBetween(50L, 100L);
            assertThat(backoff.nanos(1, random)).isBetween(100L, 200L);
            assertThat(backoff.nanos(4, random)).isBetween(500L, 1_000L);
            assertThat(backoff.nanos(Integer.MAX_VALUE, random)).isBetween(500L, 1_000L);
        }
    }

    @Test
    void computeTheRangeEndOfAPrefix() {
        assertThat(KeyRange.startingWith(Bytes.of("ab")).end()).isEqualTo(Bytes.of("ac"));
        assertThat(KeyRange.startingWith(bytes(1, 0xff)).end()).isEqualTo(bytes(2));
        assertThat(KeyRange.startingWith(bytes(0xff)).end()).isEqualTo(bytes(0));
        assertThat(KeyRange.startingWith(Bytes.EMPTY)).isEqualTo(KeyRange.ALL);
    }

    private static Bytes bytes(int... values) {
        var bytes = new byte[values.length];
        for (var i = 0; i < values.length; i++) {
            bytes[i] = (byte) values[i];
        }
        return Bytes.copyOf(bytes);
    }
}
