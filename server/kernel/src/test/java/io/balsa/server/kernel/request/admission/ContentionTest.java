package io.balsa.server.kernel.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentionTest {
    private final Contention contention = new Contention(0);

    @ParameterizedTest
    @CsvSource({"lister, 1000, false", "other, 1, false", "other, 9, false", "other, 20, true"})
    void onlySteadyRequestsOfOthersCount(String owner, int perSecond, boolean isContended) {
        var end = SECONDS.toNanos(10);
        contention.onExpensiveTask("lister");

        for (var now = 0L; now <= end; now += SECONDS.toNanos(1) / perSecond) {
            contention.onRequest(owner, now);
        }

        assertThat(contention.exists(end)).isEqualTo(isContended);
        assertThat(contention.exists(end + SECONDS.toNanos(2))).isFalse();
    }
}
