package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemovalTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void removesAVoterOrALearnerAndCanBeRepeated(int id) {
        try (var group = new ManualClockGroup(3, 4)) {
            for (var attempt = 0; attempt < 2; attempt++) {
                var removal = group.node(1).membership().remove(MemberId.of(id));
                group.pass(2 * ManualClockGroup.TIMING.heartbeatNanos());

                assertThat(removal.resultNow().membership().retired())
                        .containsExactly(MemberId.of(id));
            }
        }
    }
}
