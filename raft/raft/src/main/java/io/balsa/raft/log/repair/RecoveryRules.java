package io.balsa.raft.log.repair;

import io.balsa.raft.data.Damage;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.PeerData;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/// Decides what a member does about its [Damage]. A pure function, which a `RaftMember`, each
/// replica of a `RaftHost` and the server all use.
///
/// Nothing is given up before its replacement is known to exist:
///
/// - Damaged files are quarantined once a member has responded that can send all that they held.
/// - Without such a member, the log is restored from what is intact on any member. It then ends no
///   earlier than before, so the member goes on voting.
/// - Otherwise nothing is changed.
///
/// @param voters those of the latest membership that can be read; empty if there is none
/// @param committed the latest entry that the member had stored and knew to be committed
/// @param hasContacts whether its configuration names other members
public record RecoveryRules(
        MemberId self,
        Set<MemberId> voters,
        EntryId committed,
        boolean hasContacts,
        Damage damage) {

    public Remedy decide(List<PeerData> peers) {
        if (damage.kind() == Damage.Kind.REPLAYABLE || peers.stream().anyMatch(this::isSource)) {
            return new Remedy.Quarantine();
        }
        var plan = plan(peers);
        if (plan != null) {
            return new Remedy.Restore(plan);
        }
        var isAlone = voters.isEmpty() ? !hasContacts : voters.equals(Set.of(self));
        return isAlone ? new Remedy.Stop() : new Remedy.Wait();
    }

    /// Whether another member can send all that the damaged one had. In a later term, that may be
    /// another history, which shows once it has committed as much.
    ///
    /// A member that has quarantined its log counts only in an election in which all voters take
    /// part. So without a leader, it does that only if it cannot restore its log.
    private boolean isSource(PeerData other) {
        var hasLeader = other.leader() != null && !other.leader().equals(self);
        return (hasLeader
                        || (damage.intact() == null && other.last().compareTo(damage.last()) >= 0))
                && (other.commitIndex() >= committed.index()
                        || (other.last().term() == committed.term()
                                && other.last().index() >= committed.index()));
    }

    private @Nullable LogPlan plan(List<PeerData> peers) {
        var own = damage.intact();
        if (own == null || !damage.isRestorable()) {
            return null;
        }
        var others = new LinkedHashMap<String, Inventory>();
        for (var peer : peers) {
            if (peer.inventory() != null) {
                others.put(peer.source(), peer.inventory());
            }
        }
        return LogPlan.of(damage.last(), own, others);
    }
}
