package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;

import java.util.Set;

class CountersTest {
    private static final MemberId TWO = MemberId.of(2);
    private static final MemberId THREE = MemberId.of(3);

    private final Counters counters = new Counters();

    @Test
    void keepsTheTrafficOfFormerAndUnknownMembersOnlyInTheTotals() {
        counters.setPeers(Set.of(TWO, THREE));
        counters.of(TWO).bytesReceived.add(1);
        counters.of(THREE).bytesReceived.add(10);
        counters.of(MemberId.of(4)).bytesReceived.add(100);

        counters.setPeers(Set.of(TWO));

        var statistics = counters.statistics();
        assertThat(statistics.peers()).containsOnlyKeys(TWO);
        assertThat(requireNonNull(statistics.peers().get(TWO)).bytesReceived()).isEqualTo(1);
        assertThat(statistics.received().bytes()).isEqualTo(111);
    }

    @Test
    void countsAnOutageOnceHoweverOftenItRedials() {
        counters.setPeers(Set.of(TWO));

        counters.of(TWO).setConnected(true);
        counters.of(TWO).setConnected(false);
        counters.of(TWO).setConnected(false);

        assertThat(requireNonNull(counters.statistics().peers().get(TWO)).disconnections())
                .isEqualTo(1);
    }
}
