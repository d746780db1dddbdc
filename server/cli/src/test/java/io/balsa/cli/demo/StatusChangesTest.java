package io.balsa.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.demo.Demo.Report;
import io.balsa.cli.demo.Demo.StatusChanges;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class StatusChangesTest {
    private static final Report DOWN = new Report("connection refused", false, 0);

    private final StatusChanges statusChanges = new StatusChanges();

    @Test
    void aMemberThatIsNotUpYetIsNotReported() {
        assertThat(statusChanges.since(Map.of(1, DOWN, 2, DOWN))).isEmpty();
        assertThat(statusChanges.isLed()).isFalse();
    }

    @Test
    void reportsTheLeader() {
        assertThat(statusChanges.since(Map.of(1, leader(2), 2, follower(2))))
                .containsExactly("member 1 is the leader in term 2");
        assertThat(statusChanges.isLed()).isTrue();
        assertThat(statusChanges.since(Map.of(1, leader(2), 2, follower(2)))).isEmpty();
    }

    @Test
    void reportsALostLeaderAndItsSuccessor() {
        statusChanges.since(Map.of(1, leader(2), 2, follower(2)));

        assertThat(statusChanges.since(Map.of(1, DOWN, 2, follower(2))))
                .containsExactly(
                        "member 1 is unreachable: connection refused", "there is no leader");
        assertThat(statusChanges.since(Map.of(1, DOWN, 2, leader(3))))
                .containsExactly("member 2 is the leader in term 3");
        assertThat(statusChanges.since(Map.of(1, follower(3), 2, leader(3))))
                .containsExactly("member 1 is reachable again");
    }

    @Test
    void aLeaderOfAnEarlierTermDoesNotCount() {
        assertThat(statusChanges.since(Map.of(1, leader(2), 2, leader(3))))
                .isEqualTo(List.of("member 2 is the leader in term 3"));
    }

    private static Report leader(long term) {
        return new Report(null, true, term);
    }

    private static Report follower(long term) {
        return new Report(null, false, term);
    }
}
