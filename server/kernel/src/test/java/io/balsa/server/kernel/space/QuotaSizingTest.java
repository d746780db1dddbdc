package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Quota;
import io.balsa.server.kernel.space.QuotaReplication.QuotaSizing;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaSizingTest {
    @ParameterizedTest
    @CsvSource({"0, 100, 256", "0, 8000, 3328", "0, 1000000, 16384", "50000, 8000, 50000"})
    void onlyTheDefaultFitsTheDisk(long configuredMib, long diskMib, long expectedMib) {
        assertThat(QuotaSizing.fit(new Quota(configuredMib << 20, 7), diskMib << 20))
                .isEqualTo(new Quota(expectedMib << 20, 7));
    }
}
