package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.TIMING;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Checks clocks that start at any value. One that starts in the future is negative at first.
class ClockTest {
    private static final EntryId FIRST = new EntryId(1, 1);
    private static final long LONG_BEFORE_ZERO = -1_000_000_000_000L;

    @Test
    void leadsByAClockThatIsBeforeZero() {
        var membership = new MembershipEntry(FIRST, ExampleGroups.voters(SELF));
        var log = new LogSlice(EntryId.NONE, List.of(FIRST), 1, List.of(membership));
        var config = new RaftConfig(SELF, TIMING, Limits.DEFAULT);
        var found = new PersistedState(new Ballot(1, null), log);
        var member = new Raft(config, found, _ -> 10, TraceCluster.random(SELF));
        member.start(LONG_BEFORE_ZERO);

        var now = member.deadline();
        member.step(now, new Event.TimePassed());
        while (!(member.role() instanceof Role.Leader)) {
            var write = (Effect.Persist) member.effects().getFirst();
            member.step(now, new Event.Persisted(write.sequence()));
        }
        var _ = member.effects();

        assertThat(now).isNegative();
        assertThat(member.deadline()).isEqualTo(now + TIMING.heartbeatNanos());
    }
}
