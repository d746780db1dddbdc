package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotPolicyTest {
    @ParameterizedTest
    @CsvSource({
        "100000, 10, 256, true",
        "100000, 255, 1024, false",
        "100000, 256, 1024, true",
        "999999, 100, 10240, false",
        "1000000, 100, 10240, true"
    })
    void writesALargeStateOnceItsLogIsWorthIt(
            long entries, long logMib, long stateMib, boolean isTime) {
        assertThat(SnapshotPolicy.DEFAULT.isFullSnapshotDue(entries, logMib << 20, stateMib << 20))
                .isEqualTo(isTime);
    }
}
