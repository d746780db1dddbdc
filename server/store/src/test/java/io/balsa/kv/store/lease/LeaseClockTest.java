package io.balsa.kv.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.command.Command.Remaining;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class LeaseClockTest {
    private static final int ALL = 100;
    private static final long TERM = 3;

    private static final long OUTAGE_MILLIS_MIN = 1_000;

    private long now = -1;
    private long term = TERM;
    private final LeaseClock clock = new LeaseClock(() -> now, OUTAGE_MILLIS_MIN);

    @BeforeEach
    void lead() {
        runUntil(0);
    }

    @Test
    void reportsALeaseWhenItExpires() {
        clock.onUpdated(lease(1, 1_000));
        clock.onUpdated(lease(2, 500));

        runUntil(499);
        assertThat(expired()).isEmpty();
        runUntil(500);
        assertThat(expired()).containsExactly(new Remaining(2, 0, 0));
        runUntil(1_000);
        assertThat(expired()).containsExactly(new Remaining(1, 0, 0));
    }

    /// As after a restore with a grace period.
    @Test
    void keepsARemainingTimeAboveTheTtl() {
        clock.onUpdated(lease(1, 1_000).withRemaining(60_000));
        assertThat(clock.remainingMillis(1)).hasValue(60_000);

        elect(500);

        runUntil(60_499);
        assertThat(expired()).isEmpty();
        runUntil(60_500);
        assertThat(expired()).hasSize(1);
    }

    @Test
    void aRenewalResetsTheTtl() {
        var lease = lease(1, 1_000);
        clock.onUpdated(lease);
        runUntil(900);
        clock.onUpdated(lease.renewed());

        runUntil(1_899);
        assertThat(expired()).isEmpty();
        assertThat(clock.remainingMillis(1)).hasValue(1);
        runUntil(1_900);
        assertThat(expired()).containsExactly(new Remaining(1, 1, 0));
    }

    @Test
    void aLeaseWhoseExpiryHasFailedIsDueAgainAtOnce() {
        clock.onUpdated(lease(1, 1_000));
        runUntil(1_000);
        var due = expired();

        clock.onFailed(due);

        assertThat(expired()).hasSize(1).isEqualTo(due);
        assertThat(expired()).isEmpty();
    }

    @Test
    void reportsALeaseAgainUntilItIsGone() {
        clock.onUpdated(lease(1, 1_000));
        runUntil(1_000);
        assertThat(expired()).hasSize(1);
        assertThat(expired()).isEmpty();

        runUntil(3_000);
        assertThat(expired()).hasSize(1);
        clock.onRemoved(1);
        runUntil(9_000);
        assertThat(expired()).isEmpty();
    }

    /// Its next keys can be deleted immediately, even by a new leader.
    @Test
    void aRevokedLeaseIsDueUntilItsKeysAreDeleted() {
        clock.onUpdated(lease(1, 1_000));
        runUntil(1_000);
        assertThat(expired()).hasSize(1);

        clock.onUpdated(lease(1, 1_000).withRemaining(0));

        elect(1);

        assertThat(expired()).containsExactly(new Remaining(1, 0, 0));
        assertThat(clock.ids()).isEmpty();
    }

    @Test
    void reportsAtMostTheRequestedNumber() {
        for (var id = 1; id <= 5; id++) {
            clock.onUpdated(lease(id, 10));
        }
        runUntil(10);

        assertThat(clock.due(TERM, 3)).hasSize(3);
        assertThat(clock.due(TERM, 3)).hasSize(2);
    }

    @Test
    void givesClientsTimeToRenewAfterAnElection() {
        clock.onUpdated(lease(1, 1_000));
        clock.onUpdated(lease(2, 100_000));
        runUntil(999);
        elect(10);
        assertThat(clock.remainingMillis(1)).hasValue(500);

        runUntil(100_000);
        elect(10);
        assertThat(clock.remainingMillis(2)).hasValue(5_000);
    }

    @Test
    void aNewLeaderExpiresNothingBeforeItHasHeardFromAQuorum() {
        clock.onUpdated(lease(1, 1_000));
        runUntil(1_000);

        assertThat(clock.due(TERM + 1, ALL)).isEmpty();
    }

    @Test
    void standsStillDuringAnOutage() {
        clock.onUpdated(lease(1, 60_000));
        runUntil(20_000);

        now += 30_000;
        assertThat(clock.remainingMillis(1)).hasValue(40_000 - OUTAGE_MILLIS_MIN);
        clock.onContact(term, Duration.ZERO);
        assertThat(clock.remainingMillis(1)).hasValue(40_000);
    }

    @Test
    void theGracePeriodIsAsLongAsTheOutageButAtMostTheTtl() {
        clock.onUpdated(lease(1, 20_000));
        clock.onUpdated(lease(2, 40_000));
        runUntil(19_000);

        elect(30_000);

        assertThat(clock.remainingMillis(2)).hasValue(30_000);
        runUntil(now + 19_999);
        assertThat(expired()).isEmpty();
        runUntil(now + 1);
        assertThat(expired()).containsExactly(new Remaining(1, 0, 0));
    }

    /// The last heartbeat of a leader that has stopped may arrive after the deadline.
    @Test
    void aLeaseThatNoLeaderHasExpiredGetsItsWholeGracePeriod() {
        clock.onUpdated(lease(1, 2_000));
        runUntil(2_500);

        elect(30_000);

        assertThat(clock.remainingMillis(1)).hasValue(2_000);
    }

    @Test
    void aNewTermWithAnOldContactGivesNoGraceOnTopOfTheOutage() {
        clock.onUpdated(lease(1, 20_000));
        runUntil(10_000);
        now += 9_000;

        clock.onContact(++term, Duration.ofMillis(8_999));
        clock.onContact(term, Duration.ZERO);

        assertThat(clock.remainingMillis(1)).hasValue(10_000);
    }

    @Test
    void aContactFromJustBeforeAShortOutageGivesNoGraceOnTopOfIt() {
        clock.onUpdated(lease(1, 20_000));
        runUntil(15_000);
        now += OUTAGE_MILLIS_MIN;

        clock.onContact(++term, Duration.ofMillis(OUTAGE_MILLIS_MIN - 1));
        now += 10;
        clock.onContact(term, Duration.ZERO);

        assertThat(clock.remainingMillis(1)).hasValue(5_000);
    }

    @Test
    void theGracePeriodsBetweenTwoRenewalsAddUpToOneTtl() {
        var lease = lease(1, 10_000);
        clock.onUpdated(lease);
        for (var second = 0; second < 19; second++) {
            runUntil(now + 1_000);
            elect(2_000);
        }
        assertThat(clock.remainingMillis(1)).hasValue(1_000);

        clock.onUpdated(lease.renewed());
        runUntil(now + 9_000);
        elect(2_000);
        assertThat(clock.remainingMillis(1)).hasValue(5_000);
    }

    /// A restarted member replays old entries as if they were new.
    @Test
    void aCheckpointNeverExtendsALease() {
        var lease = lease(1, 600_000);
        clock.onUpdated(lease);
        clock.onUpdated(lease.withRemaining(10_000));
        clock.onUpdated(lease.withRemaining(20_000));

        runUntil(10_000);
        assertThat(expired()).hasSize(1);
    }

    @Test
    void checkpointsTheRemainingTtlPeriodically() {
        clock.onUpdated(lease(1, 900_000));
        clock.onUpdated(lease(2, 300_500));
        runUntil(300_000);

        var recorded = new Remaining(1, 0, 600_000);
        assertThat(expired()).containsExactlyInAnyOrder(recorded, new Remaining(2, 0, 500));
        clock.onUpdated(lease(1, 900_000).withRemaining(recorded.millis()));
        runUntil(599_999);
        assertThat(expired()).containsExactly(new Remaining(2, 0, 0));
        runUntil(600_000);
        assertThat(expired()).containsExactly(new Remaining(1, 0, 300_000));
    }

    @Test
    void aSnapshotReplacesAllLeases() {
        clock.onUpdated(lease(1, 1_000));
        clock.onRestored(List.of(lease(2, 2_000), lease(3, 1_500)));

        assertThat(clock.ids()).containsExactly(3L, 2L);
        assertThat(clock.contains(1)).isFalse();
        runUntil(2_000);
        assertThat(expired()).hasSize(2);
    }

    @Test
    void aSnapshotExtendsOnlyTheLeasesThatWereRenewed() {
        clock.onUpdated(lease(1, 1_000));
        clock.onUpdated(lease(2, 1_000));

        runUntil(900);
        clock.onRestored(List.of(lease(1, 1_000), lease(2, 1_000).renewed()));

        assertThat(clock.remainingMillis(1)).hasValue(100);
        assertThat(clock.remainingMillis(2)).hasValue(1_000);
    }

    /// Lets time pass without an outage.
    private void runUntil(long end) {
        while (now < end) {
            now = Math.min(end, now + OUTAGE_MILLIS_MIN / 2);
            clock.onContact(term, Duration.ZERO);
        }
    }

    private void elect(long outageMillis) {
        now += outageMillis;
        clock.onContact(++term, Duration.ZERO);
    }

    private List<Remaining> expired() {
        return clock.due(term, ALL);
    }

    private static Lease lease(long id, long ttlMillis) {
        return new Lease(id, ttlMillis, ttlMillis, 0);
    }
}
