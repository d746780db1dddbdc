package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;

import org.junit.jupiter.api.Test;

/// Checks what counts as durable when the log changes faster than the disk writes.
class DurabilityTest {
    private static final Ballot BALLOT = new Ballot(2, null);

    private final Durability durability = new Durability(BALLOT, 4);

    @Test
    void growsWithTheWritesThatAreDone() {
        durability.begin(BALLOT, 6);
        var second = durability.begin(BALLOT, 8);
        assertThat(durability.index()).isEqualTo(4);

        durability.onPersisted(second - 1);
        assertThat(durability.index()).isEqualTo(6);
        durability.onPersisted(second);
        assertThat(durability.index()).isEqualTo(8);
    }

    /// Otherwise it would count the entries that replaced them.
    @Test
    void doesNotCountAWriteThatWasTruncatedMeanwhile() {
        var write = durability.begin(BALLOT, 8);

        durability.truncateAfter(6);
        durability.onPersisted(write);
        assertThat(durability.index()).isEqualTo(6);

        durability.truncateAfter(3);
        assertThat(durability.index()).isEqualTo(3);
    }
}
