package io.balsa.server.net.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.SplittableRandom;

class SharedBudgetTest {
    private static final long BYTES = 60 << 20;

    private final SharedBudget budget = new SharedBudget(BYTES);

    @Test
    void aLoneOwnerGetsMostOfIt() {
        assertThat(budget.of("a", true).reservation().add(BYTES * 3 / 4 - 10)).isTrue();
        fill("a", true);

        assertThat(budget.used()).isBetween(BYTES * 85 / 100, BYTES * 86 / 100);
    }

    @Test
    void aGreedyOwnerAndAllUntrustedOnesLeaveCapacityForALargeRequest() {
        fill("greedy", true);
        for (var network = 0; network < 1_000; network++) {
            fill(network, false);
        }

        assertThat(budget.of("newcomer", true).reservation().add(1 << 20)).isTrue();
    }

    @Test
    void twentyGreedyOwnersLeaveCapacityForAnOrdinaryRequest() {
        for (var owner = 0; owner < 20; owner++) {
            fill(owner, true);
        }

        assertThat(budget.of("newcomer", true).reservation().add(16 << 10)).isTrue();
    }

    @Test
    void untrustedOwnersShareAQuarter() {
        for (var network = 0; network < 1_000; network++) {
            fill(network, false);
        }

        assertThat(budget.used()).isBetween(BYTES / 5, BYTES / 4);
    }

    @Test
    void neverExceedsItsSizeAndForgetsOwnersThatHoldNothing() {
        var random = new SplittableRandom(1);
        var reservations = new ArrayList<Reservation>();
        for (var i = 0; i < 20_000; i++) {
            var reservation = budget.of(random.nextInt(50), random.nextBoolean()).reservation();
            reservation.add(random.nextInt(1 << random.nextInt(22)));
            reservations.add(reservation);
            reservations.get(random.nextInt(reservations.size())).resize(random.nextInt(100));
            assertThat(budget.used()).isLessThanOrEqualTo(BYTES);
        }

        reservations.forEach(Reservation::release);

        assertThat(budget.used()).isZero();
        assertThat(budget.owners()).isZero();
    }

    private void fill(Object owner, boolean isTrusted) {
        while (budget.of(owner, isTrusted).reservation().add(1 << 10)) {
            // It is never released.
        }
    }
}
