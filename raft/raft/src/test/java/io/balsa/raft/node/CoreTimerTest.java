package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.StandaloneDriver.CoreTimer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// Checks that a member that was itself paused does not consider its peers unresponsive.
class CoreTimerTest {
    private static final Event TIME_PASSED = new Event.TimePassed();
    private static final Event SHOW = new Event.HeartbeatRequested();

    private long coreDeadline;
    private final List<Event> events = new ArrayList<>();
    private final CoreTimer timer =
            new CoreTimer(new Timing(100, 1_000, 2_000), () -> coreDeadline, events::add);

    private @Nullable Event poll(long deadline, long now) {
        coreDeadline = deadline;
        events.clear();
        timer.pollTimers(now);
        return events.isEmpty() ? null : events.getFirst();
    }

    private long deadline(long deadline, long now) {
        coreDeadline = deadline;
        return timer.deadline(now);
    }

    @Test
    void notifiesTheCoreOnTime() {
        assertThat(poll(500, 499)).isNull();
        assertThat(poll(500, 500)).isEqualTo(TIME_PASSED);
        assertThat(poll(600, 700)).isEqualTo(TIME_PASSED);
        assertThat(deadline(800, 700)).isEqualTo(800);
    }

    @Test
    void grantsOneGracePeriodAfterAPause() {
        assertThat(poll(500, 2_000)).isEqualTo(SHOW);
        assertThat(deadline(500, 2_000)).isEqualTo(2_500);

        assertThat(poll(500, 2_499)).isNull();
        assertThat(poll(500, 2_500)).isEqualTo(TIME_PASSED);
    }

    @Test
    void grantsAnotherGracePeriodAfterAnotherPause() {
        assertThat(poll(500, 2_000)).isEqualTo(SHOW);
        assertThat(deadline(2_100, 2_000)).isEqualTo(2_100); // It has heard from a peer.

        assertThat(poll(2_100, 4_000)).isEqualTo(SHOW);
    }

    /// Every member has missed messages for longer than any timeout, because all of them were
    /// paused.
    @Test
    void aGroupThatWasPausedKeepsItsLeader() {
        try (var group = new ManualClockGroup(3, 4)) {
            var term = group.node(1).state().term();

            for (var time = 0; time < 5; time++) {
                group.pauseAll(3 * ManualClockGroup.TIMING.electionMaxNanos());
            }
            group.pass(3 * ManualClockGroup.TIMING.electionMaxNanos());

            assertThat(group.node(1).state().role()).isEqualTo(new Role.Leader());
            assertThat(group.node(1).state().term()).isEqualTo(term);
        }
    }
}
