package io.balsa.raft.node.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ApplyPhaseTest {
    @Test
    void anUnavailableValueLeavesTheStateValid() {
        var paused = new ApplyPhase.Applying().pausedUntil(7);

        assertThat(paused).isEqualTo(new ApplyPhase.Unavailable(7));
        assertThat(paused.isStateLost()).isFalse();
        assertThat(paused.resumed()).isEqualTo(new ApplyPhase.Applying());
    }

    @Test
    void aDamagedStateStaysLostUntilItIsLoaded() {
        var rebuilding = new ApplyPhase.Damaged(7).pausedUntil(8).resumed();

        assertThat(rebuilding.isStateLost()).isTrue();
        assertThat(rebuilding.pausedUntil(9)).isEqualTo(new ApplyPhase.Damaged(9));
        assertThat(rebuilding.loaded().isStateLost()).isFalse();
    }

    @Test
    void nothingIsLoadedDuringAPause() {
        assertThatThrownBy(new ApplyPhase.Damaged(7)::loaded).hasMessageContaining("pause");
    }
}
