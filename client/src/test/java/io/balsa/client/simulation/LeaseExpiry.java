package io.balsa.client.simulation;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.model.KvResult;
import io.balsa.raft.node.RequestOptions;
import io.balsa.raft.testkit.simulation.SimulatedService.Member;
import io.balsa.raft.testkit.world.SimulatedTime;

/// Expires leases, as a server does on the leader.
record LeaseExpiry(SimulatedTime time, Member<KvResult> member, LeaseClock clock) {
    private static final long MILLISECOND = 1_000_000;

    /// How often a member checks for expired leases.
    private static final long POLL_NANOS = 50 * MILLISECOND;

    private static final int BATCH_MAX = 2;

    /// Runs until the member stops.
    static void start(SimulatedTime time, Member<KvResult> member) {
        var clock =
                StoreRegisters.of(member)
                        .store()
                        .newLeaseClock(() -> member.process().now() / MILLISECOND);
        new LeaseExpiry(time, member, clock).poll();
    }

    private void poll() {
        time.after(
                POLL_NANOS,
                () ->
                        member.process()
                                .reach(() -> {
                                    recordDue();
                                    poll();
                                }));
    }

    private void recordDue() {
        var state = member.node().state();
        if (state.member().equals(state.leader())) {
            var due = clock.due(state.term(), BATCH_MAX);
            if (!due.isEmpty()) {
                var options = RequestOptions.DEFAULT.inTerm(state.term());
                var _ =
                        member.node()
                                .propose(CommandFormat.encode(new CheckpointLeases(due)), options);
            }
        }
    }
}
