package io.balsa.server.service.lease;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.request.RequestFailure;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

class LeaseQuotaTest {
    private final Set<Long> leases = new HashSet<>();
    private final AtomicLong now = new AtomicLong();
    private final LeaseQuota quota = new LeaseQuota(800, leases::contains, now::get);

    @Test
    void aUserGetsAnEighthOfAllLeasesAtATime() throws RequestFailure {
        for (var id = 1L; id <= 100; id++) {
            quota.check("ann");
            leases.add(id);
            quota.onGranted("ann", id);
        }

        assertThatThrownBy(() -> quota.check("ann"))
                .hasMessageContaining("a user may be granted 100");
        quota.check("bob");
        leases.remove(1L);
        now.addAndGet(SECONDS.toNanos(1));
        quota.check("ann");
    }
}
