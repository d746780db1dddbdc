package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Checks the limits for pipelined messages to one follower: three messages, or a hundred bytes.
class PendingBytesTest {
    private static final Limits LIMITS = new Limits(10, 1_000, 3, 100, 10, 1_000);

    /// Of a follower whose log is empty, and is known to be.
    private final Progress follower = new Progress(1, 0);

    PendingBytesTest() {
        arrive(0);
    }

    private void send(long lastIndex, long bytes) {
        follower.onSent(lastIndex, bytes, 0);
    }

    private void arrive(long index) {
        follower.onMatched(index, 0);
    }

    @Test
    void allowsOneMessageHoweverLarge() {
        assertThat(follower.isReadyFor(1_000, LIMITS)).isTrue();

        send(1, 1_000);
        assertThat(follower.isReadyFor(1, LIMITS)).isFalse();
        arrive(1);

        assertThat(follower.isReadyFor(1_000, LIMITS)).isTrue();
    }

    @Test
    void limitsTheMessagesInFlight() {
        send(1, 0);
        send(2, 0);
        assertThat(follower.isReadyFor(0, LIMITS)).isTrue();

        send(3, 0);
        assertThat(follower.isReadyFor(0, LIMITS)).isFalse();

        arrive(1);
        assertThat(follower.isReadyFor(0, LIMITS)).isTrue();
    }

    @Test
    void limitsTheBytesInFlight() {
        send(1, 30);
        send(2, 30);

        assertThat(follower.isReadyFor(40, LIMITS)).isTrue();
        assertThat(follower.isReadyFor(41, LIMITS)).isFalse();
        arrive(1);
        assertThat(follower.isReadyFor(70, LIMITS)).isTrue();
        assertThat(follower.isReadyFor(71, LIMITS)).isFalse();
    }

    @Test
    void reportsWhenTheLastHasArrived() {
        var pending = new PendingBytes();
        assertThat(pending.arrive(1)).isFalse();
        pending.add(1, 10);
        pending.add(3, 10);

        assertThat(pending.arrive(2)).isFalse();
        assertThat(pending.arrive(3)).isTrue();
        assertThat(pending.arrive(3)).isFalse();
    }
}
