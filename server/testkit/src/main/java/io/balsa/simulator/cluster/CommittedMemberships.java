package io.balsa.simulator.cluster;

import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.List;

/// The committed memberships of a cluster, each from the time at which the first member knew it.
public final class CommittedMemberships {
    private final List<MembershipEntry> entries = new ArrayList<>();
    private final List<Long> times = new ArrayList<>();
    private final World world;

    CommittedMemberships(SimulatedCluster cluster) {
        this.world = cluster.world();
        cluster.onStart(member -> {
            var _ = member.running().kernel().node().watch(state -> record(state.committed()));
        });
    }

    private void record(MembershipEntry entry) {
        if (!entry.membership().isEmpty()
                && (entries.isEmpty() || entry.index() > entries.getLast().index())) {
            entries.add(entry);
            times.add(world.now());
            world.narrate(() -> "the membership is " + entry.membership());
        }
    }

    /// Oldest first; empty until the cluster has formed.
    public List<MembershipEntry> entries() {
        return List.copyOf(entries);
    }

    /// When the entry at this position of [#entries] became known.
    public long timeOf(int position) {
        return times.get(position);
    }

    /// The latest one; [Membership#NONE] until the cluster has formed.
    public Membership latest() {
        return entries.isEmpty() ? Membership.NONE : entries.getLast().membership();
    }
}
