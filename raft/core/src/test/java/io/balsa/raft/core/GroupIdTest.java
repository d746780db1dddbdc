package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.GroupId;

import org.junit.jupiter.api.Test;

class GroupIdTest {
    @Test
    void theDefaultIsTheNumberThatDataDirectoriesAndPeersKnow() {
        assertThat(GroupId.FIRST).isEqualTo(new GroupId(1));
    }
}
