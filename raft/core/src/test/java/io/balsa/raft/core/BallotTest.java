package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

class BallotTest {
    @Test
    void remembersTheLongestLogThatWasLost() {
        var shorter = new EntryId(1, 4);
        var longer = new EntryId(1, 5);

        assertThat(Ballot.NONE.withCorruption(shorter).withCorruption(longer).lost())
                .isEqualTo(longer);
        assertThat(Ballot.NONE.withCorruption(longer).withCorruption(shorter).lost())
                .isEqualTo(longer);
    }
}
