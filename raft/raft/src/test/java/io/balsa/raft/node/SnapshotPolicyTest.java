package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotPolicyTest {
    @ParameterizedTest
    @CsvSource({"0, 1, true", "10, 100, false", "255, 1024, false", "256, 1024, true"})
    void writesALargeStateOnceItsLogIsWorthIt(long logMib, long stateMib, boolean isTime) {
        assertThat(SnapshotPolicy.isFullSnapshotDue(logMib << 20, stateMib << 20))
                .isEqualTo(isTime);
    }
}
