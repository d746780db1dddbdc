package io.balsa.kv.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.command.Command.Remaining;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

class LeaseClockTest {
    private static final int ALL = 100;
    private static final long TERM = 3;

    private long now;
    private final LeaseClock clock = new LeaseClock(() -> now);

    @BeforeEach
    void lead() {
        assertThat(expired()).isEmpty();
    }

    @Test
    void reportsALeaseWhenItExpires() {
        clock.onUpdated(lease(1, 1_000));
        clock.onUpdated(lease(2, 500));

        now = 499;
        assertThat(expired()).isEmpty();
        now = 500;
        assertThat(expired()).containsExactly(new Remaining(2, 0, 0));
        now = 1_000;
        assertThat(expired()).containsExactly(new Remaining(1, 0, 0));
    }

    @Test
    void aRenewalResetsTheTtl() {
        var lease = lease(1, 1_000);
        clock.onUpdated(lease);
        now = 900;
        clock.onUpdated(lease.renewed());

        now = 1_899;
        assertThat(expired()).isEmpty();
        assertThat(clock.remainingMillis(1)).hasValue(1);
        now = 1_900;
        assertThat(expired()).containsExactly(new Remaining(1, 1, 0));
    }

    @Test
    void aLeaseWhoseExpiryHasFailedIsDueAgainAtOnce() {
        clock.onUpdated(lease(1, 1_000));
        now = 1_000;
        var due = expired();

        clock.onFailed(due);

        assertThat(expired()).hasSize(1).isEqualTo(due);
        assertThat(expired()).isEmpty();
    }

    @Test
    void reportsALeaseAgainUntilItIsGone() {
        clock.onUpdated(lease(1, 1_000));
        now = 1_000;
        assertThat(expired()).hasSize(1);
        assertThat(expired()).isEmpty();

        now = 3_000;
        assertThat(expired()).hasSize(1);
        clock.onRemoved(1);
        now = 9_000;
        assertThat(expired()).isEmpty();
    }

    /// Its next keys can be deleted immediately, even by a new leader.
    @Test
    void aRevokedLeaseIsDueUntilItsKeysAreDeleted() {
        clock.onUpdated(lease(1, 1_000));
        now = 1_000;
        assertThat(expired()).hasSize(1);

        clock.onUpdated(lease(1, 1_000).withRemaining(0));

        assertThat(clock.due(TERM + 1, ALL)).containsExactly(new Remaining(1, 0, 0));
        assertThat(clock.ids()).isEmpty();
    }

    @Test
    void reportsAtMostTheRequestedNumber() {
        for (var id = 1; id <= 5; id++) {
            clock.onUpdated(lease(id, 10));
        }
        now = 10;

        assertThat(clock.due(TERM, 3)).hasSize(3);
        assertThat(clock.due(TERM, 3)).hasSize(2);
    }

    /// Clients could not renew while there was no leader.
    @Test
    void givesClientsTimeToRenewAfterAnElection() {
        clock.onUpdated(lease(1, 1_000));
        clock.onUpdated(lease(2, 100_000));
        now = 100_100;

        assertThat(clock.due(TERM + 1, ALL)).isEmpty();
        now += 500;
        assertThat(clock.due(TERM + 1, ALL)).containsExactly(new Remaining(1, 0, 0));
        now += 4_499;
        assertThat(clock.due(TERM + 1, ALL)).doesNotContain(new Remaining(2, 0, 0));
        now += 1;
        assertThat(clock.due(TERM + 1, ALL)).contains(new Remaining(2, 0, 0));
    }

    /// A restarted member replays old entries as if they were new.
    @Test
    void aCheckpointNeverExtendsALease() {
        var lease = lease(1, 600_000);
        clock.onUpdated(lease);
        clock.onUpdated(lease.withRemaining(10_000));
        clock.onUpdated(lease.withRemaining(20_000));

        now = 10_000;
        assertThat(expired()).hasSize(1);
    }

    @Test
    void checkpointsTheRemainingTtlPeriodically() {
        clock.onUpdated(lease(1, 900_000));
        clock.onUpdated(lease(2, 300_500));
        now = 300_000;

        var recorded = new Remaining(1, 0, 600_000);
        assertThat(expired()).containsExactlyInAnyOrder(recorded, new Remaining(2, 0, 500));
        clock.onUpdated(lease(1, 900_000).withRemaining(recorded.millis()));
        now = 599_999;
        assertThat(expired()).containsExactly(new Remaining(2, 0, 0));
        now = 600_000;
        assertThat(expired()).containsExactly(new Remaining(1, 0, 300_000));
    }

    @Test
    void aSnapshotReplacesAllLeases() {
        clock.onUpdated(lease(1, 1_000));
        clock.onRestored(List.of(lease(2, 2_000), lease(3, 1_500)));

        assertThat(clock.ids()).containsExactly(3L, 2L);
        assertThat(clock.contains(1)).isFalse();
        now = 2_000;
        assertThat(expired()).hasSize(2);
    }

    @Test
    void aSnapshotExtendsOnlyTheLeasesThatWereRenewed() {
        clock.onUpdated(lease(1, 1_000));
        clock.onUpdated(lease(2, 1_000));

        now = 900;
        clock.onRestored(List.of(lease(1, 1_000), lease(2, 1_000).renewed()));

        assertThat(clock.remainingMillis(1)).hasValue(100);
        assertThat(clock.remainingMillis(2)).hasValue(1_000);
    }

    private List<Remaining> expired() {
        return clock.due(TERM, ALL);
    }

    private static Lease lease(long id, long ttlMillis) {
        return new Lease(id, ttlMillis, ttlMillis, 0);
    }
}
