package io.balsa.server.kernel.health;

import static java.util.Comparator.comparingLong;

import io.balsa.raft.model.MemberId;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Member.State;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The links that are missing between followers. The leader reaches both ends, so the cluster works
/// until it needs an election.
record BrokenLinks(List<Link> links) {
    /// @param reason why `from` cannot connect to `to`; empty if it merely does not hear it
    record Link(MemberId from, MemberId to, String reason) {
        boolean touches(MemberId member) {
            return from.equals(member) || to.equals(member);
        }
    }

    /// One link for any two voters that follow this leader and are up, if either reports it.
    static BrokenLinks of(ClusterView view, List<ClusterHealth.Member> members) {
        var followers =
                members.stream()
                        .filter(member -> member.getVoter() && member.getState() == State.UP)
                        .map(member -> MemberId.of(member.getId()))
                        .filter(id -> view.state().followers().containsKey(id))
                        .toList();
        var links = new ArrayList<Link>();
        for (var i = 0; i < followers.size(); i++) {
            var one = followers.get(i);
            for (var other : followers.subList(i + 1, followers.size())) {
                var forth = view.disconnection(one, other);
                var back = view.disconnection(other, one);
                if (back != null && (forth == null || (forth.isEmpty() && !back.isEmpty()))) {
                    links.add(new Link(other, one, back));
                } else if (forth != null) {
                    links.add(new Link(one, other, forth));
                }
            }
        }
        return new BrokenLinks(links);
    }

    /// Members without which all others reach each other, so that any quorum of those can elect a
    /// leader. They are few, but not always the fewest.
    Set<MemberId> dispensable() {
        var chosen = new TreeSet<MemberId>();
        var left = new ArrayList<>(links);
        while (!left.isEmpty()) {
            var ends = new TreeSet<MemberId>();
            left.forEach(link -> ends.addAll(List.of(link.from, link.to)));
            var worst = ends.stream().max(comparingLong(end -> count(left, end))).orElseThrow();
            chosen.add(worst);
            left.removeIf(link -> link.touches(worst));
        }
        return chosen;
    }

    private static long count(List<Link> links, MemberId end) {
        return links.stream().filter(link -> link.touches(end)).count();
    }
}
