package io.balsa.server.kernel.lease;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.lease.LeaseRequests.LeaseQuota;
import io.balsa.server.kernel.request.RequestFailure;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

class LeaseQuotaTest {
    private static final int LEASES_MAX = 700;

    private long lastId;
    private final Set<Long> leases = new HashSet<>();
    private final AtomicLong now = new AtomicLong();
    private final LeaseQuota quota = new LeaseQuota(leases::contains, now::get);

    @Test
    void aSoleUserGetsMostLeasesAndLeavesSomeForOthers() {
        assertThat(grantAll(quota, "ann")).isEqualTo(600);
        assertThat(grantAll(quota, "bob")).isEqualTo(46);
        assertThat(grantAll(quota, "cat")).isPositive();
    }

    @Test
    void aUserCannotTakeAllThroughSevenMembers() {
        for (var member = 0; member < 7; member++) {
            grantAll(new LeaseQuota(leases::contains, now::get), "ann");
        }

        assertThat(grantAll(quota, "bob")).isPositive();
    }

    @Test
    void aLeaseThatHasEndedNoLongerCounts() {
        grantAll(quota, "ann");

        leases.remove(1L);
        now.addAndGet(SECONDS.toNanos(1));

        assertThat(grantAll(quota, "ann")).isOne();
    }

    private int grantAll(LeaseQuota member, String user) {
        var before = leases.size();
        try {
            while (leases.size() < LEASES_MAX) {
                member.check(user, leases.size(), LEASES_MAX);
                leases.add(++lastId);
                member.onGranted(user, lastId);
            }
        } catch (RequestFailure refused) {
            assertThat(refused).hasMessageContaining("its share of the 700");
        }
        return leases.size() - before;
    }
}
