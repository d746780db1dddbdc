package io.balsa.server.kernel.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PacerTest {
    private final Pacer pacer = new Pacer(100);

    @Test
    void anOwnerPausesForWhatItUsesBeyondItsBurst() {
        assertThat(pacer.charge("a", 100, 0)).isZero();
        assertThat(pacer.charge("a", 30, 10)).isEqualTo(20);
        assertThat(pacer.charge("b", 30, 10)).isNegative();
    }

    @Test
    void idleTimeIsNotSavedBeyondTheBurst() {
        pacer.charge("a", 1, 0);

        assertThat(pacer.charge("a", 150, 1_000_000)).isEqualTo(50);
    }

    @Test
    void aRejectedUseCostsNothing() {
        assertThat(pacer.tryCharge("a", 60, 0)).isTrue();
        assertThat(pacer.tryCharge("a", 60, 0)).isFalse();
        assertThat(pacer.tryCharge("a", 60, 20)).isTrue();
    }
}
