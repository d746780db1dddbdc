package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.Automation;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.random.RandomGenerator;

/// What the configuration asks for. Every way to configure a cluster is parsed into one.
///
/// The upper half of a cluster id is a hash of the cluster's name. The lower half is a hash of the
/// initial members if several must agree on it, and is otherwise random.
///
/// @param name empty for none
/// @param address the advertised peer address
/// @param id null unless it is configured
/// @param cluster the id that the configuration gives or implies
/// @param newCluster a random id with the same name, for a cluster that this member founds
/// @param way what to do with an empty directory
/// @param forcesNew whether to drop all other members
/// @param repairs whether damaged data may be replaced by that of other members
public record Intent(
        String name,
        Address address,
        @Nullable MemberId id,
        long cluster,
        long newCluster,
        Way way,
        boolean forcesNew,
        boolean repairs,
        Automation automation,
        long electionNanos) {

    /// How a member without data becomes part of a cluster.
    public sealed interface Way {}

    /// It is one of these initial members. If none bootstraps, they wait for `cluster init`.
    public record Initial(MemberId self, SortedMap<MemberId, Address> members, boolean bootstraps)
            implements Way {
        boolean foundsAlone() {
            return bootstraps && members.size() == 1;
        }
    }

    /// An operator adds it under its configured id.
    ///
    /// @param knowsCluster whether the id of the cluster is configured too
    public record Joining(List<Address> peers, boolean knowsCluster) implements Way {}

    /// An operator has added one of its `own` addresses, as with `etcdctl member add`.
    public record Added(List<Address> peers, List<Address> own) implements Way {}

    /// It adds itself to the cluster at these addresses, or founds one with the processes there.
    ///
    /// @param addresses peer addresses or names for several, which may include its own
    /// @param expectedVoters how many processes found a cluster; 0 if this one only joins
    /// @param priority its priority as leader
    /// @param adminToken empty for none
    /// @param joinsAnyName whether no name is configured for the cluster
    /// @param restores whether it restores a backup instead of founding an empty cluster
    public record Discovery(
            List<Address> addresses,
            int expectedVoters,
            int priority,
            String adminToken,
            boolean joinsAnyName,
            boolean restores)
            implements Way {
        @Override
        public String toString() {
            return "discovery at " + addresses;
        }
    }

    /// The settings cannot work, which matters only while the directory is empty.
    public record Unusable(String reason) implements Way {}

    /// A new cluster id with the name of `cluster`.
    public static long newCluster(long cluster, RandomGenerator random) {
        return cluster ^ random.nextLong(1, 1L << Integer.SIZE);
    }

    /// A new id for a cluster that is restored from `source`. Half of its random bits identify that
    /// instead, so that its backup shows where it came from.
    public static long restoredCluster(long cluster, String source, RandomGenerator random) {
        var mark = Integer.toUnsignedLong(source.hashCode() << Short.SIZE);
        return (cluster & ~0xFFFF_FFFFL) | mark | random.nextLong(1, 1L << Short.SIZE);
    }

    /// Whether a cluster was restored from the configured source.
    boolean isRestoredAlike(long other) {
        return newCluster >>> Short.SIZE == other >>> Short.SIZE;
    }

    /// Whether a cluster has the configured name.
    public boolean hasNameOf(long other) {
        return cluster >>> Integer.SIZE == other >>> Integer.SIZE;
    }

    /// Whom a directory must belong to. Only a configured id, and the cluster's name beside it, can
    /// contradict what is stored.
    Identity expected(Identity stored) {
        return id == null
                ? stored
                : new Identity(hasNameOf(stored.cluster()) ? stored.cluster() : cluster, id);
    }

    /// The configured addresses of other processes. A name among them may still lead to this one.
    List<Address> contacts() {
        var all =
                switch (way) {
                    case Initial initial -> initial.members.values();
                    case Joining joining -> joining.peers;
                    case Added added -> added.peers;
                    case Discovery discovery -> discovery.addresses;
                    case Unusable _ -> List.<Address>of();
                };
        return all.stream().filter(each -> !each.equals(address)).toList();
    }

    /// The configured addresses, and those of the other members.
    Set<Address> others(Identity self, Membership membership) {
        var others = new LinkedHashSet<>(contacts());
        membership
                .addresses()
                .forEach((member, at) -> {
                    if (!member.equals(self.member())) {
                        others.add(Address.parse(at));
                    }
                });
        others.remove(address);
        return others;
    }

    boolean isAddressOf(JoinResponse.Member member) {
        return member.getPeerAddress().equals(address.toString());
    }

    /// Whether another member lists this one: its address, and its name or else its id. An address
    /// alone may have been handed on to another machine.
    boolean isListedBy(JoinResponse other) {
        return other.getMembersList().stream()
                .filter(member -> member.getPeerAddress().equals(address.toString()))
                .anyMatch(member ->
                        name.isEmpty()
                                ? id != null && id.value() == member.getId()
                                : name.equals(member.getName()));
    }

    /// A random id with the name of `forced`.
    long successorOf(long forced) {
        return forced ^ cluster ^ newCluster;
    }

    /// Whether it would found a cluster without an operator or another process, provided that its
    /// contacts lead to none.
    boolean mayFoundAlone() {
        return (way instanceof Initial initial
                        && initial.foundsAlone()
                        && id == null
                        && automation.replacesMembers())
                || (way instanceof Discovery discovery && discovery.expectedVoters == 1);
    }
}
