package io.balsa.raft.net.socket;

import static java.util.stream.Collectors.joining;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.PeerAddress;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The addresses of other members, from the most to the least reliable source: the memberships in
/// the groups' logs, the configuration, and what a member advertised when it connected. The last
/// lets a member respond to a leader that its log does not have yet, or has at a former address.
///
/// Guarded by the lock of [MemberRoutes].
final class AddressBook {
    /// The maximum number of advertised addresses; more callers than this cannot all be members.
    private static final int CALLERS_MAX = 64;

    private final MemberId self;
    private final RateLimitedLog rateLimitedLog;
    private final Set<GroupId> joined = new TreeSet<>(AddressBook::compare);
    private final Map<GroupId, SortedMap<MemberId, String>> memberships = new HashMap<>();
    private final Map<GroupId, Set<MemberId>> removed = new HashMap<>();

    @SuppressWarnings("serial")
    private final Map<MemberId, Advertised> callers =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<MemberId, Advertised> eldest) {
                    return size() > CALLERS_MAX;
                }
            };

    private Map<MemberId, PeerAddress> configured = Map.of();

    /// Where a member says that it is. Null for unknown.
    ///
    /// @param own according to its configuration, which counts only if no log here has the member.
    ///   So a copy of a member at another address gets no messages
    /// @param logged according to its log, which may be newer than those here
    record Advertised(@Nullable PeerAddress own, @Nullable PeerAddress logged) {}

    AddressBook(MemberId self, RateLimitedLog rateLimitedLog) {
        this.self = self;
        this.rateLimitedLog = rateLimitedLog;
    }

    private static int compare(GroupId one, GroupId other) {
        return Long.compare(one.value(), other.value());
    }

    void configure(Map<MemberId, PeerAddress> addresses) {
        configured = Map.copyOf(addresses);
    }

    void join(GroupId group) {
        joined.add(group);
    }

    void leave(GroupId group) {
        joined.remove(group);
        memberships.remove(group);
        removed.remove(group);
    }

    boolean hasGroups() {
        return !joined.isEmpty();
    }

    /// The addresses in the log of `group` have changed.
    void setMembership(GroupId group, SortedMap<MemberId, String> addresses) {
        memberships.put(group, new TreeMap<>(addresses));
    }

    /// Records what `member` advertised when it connected. Returns false if it is unchanged.
    boolean onAdvertised(MemberId member, Advertised addresses) {
        return !addresses.equals(callers.put(member, addresses));
    }

    /// Whether `member` is in a log or in the configuration. Its own claim does not count.
    boolean names(MemberId member) {
        return configured.containsKey(member)
                || memberships.values().stream().anyMatch(known -> known.containsKey(member));
    }

    void setRemoved(GroupId group, Set<MemberId> members) {
        removed.put(group, Set.copyOf(members));
    }

    /// Whether `member` was removed from a group, and belongs to no other.
    boolean isRemoved(MemberId member) {
        return removed.keySet().stream().anyMatch(group -> isRemoved(member, group))
                && memberships.entrySet().stream()
                        .filter(group -> group.getValue().containsKey(member))
                        .allMatch(group -> isRemoved(member, group.getKey()));
    }

    private boolean isRemoved(MemberId member, GroupId group) {
        return removed.getOrDefault(group, Set.of()).contains(member);
    }

    /// The hosts in the logs and in the configuration.
    List<String> hosts() {
        return Stream.concat(logged().values().stream(), configured.values().stream())
                .map(PeerAddress::host)
                .toList();
    }

    /// The addresses of all members to connect to. As long as no group has a log, these are the
    /// configured ones. Later, a member of the log has two alternatives: its configured address, so
    /// that members which have all moved can find each other, and the address in its own log.
    SortedMap<MemberId, PossibleAddresses> addresses() {
        var logged = logged();
        var all = new TreeMap<MemberId, PossibleAddresses>();
        logged.forEach((member, address) -> {
            var possible = new ArrayList<>(List.of(address));
            var other = configured.get(member);
            if (other != null && !isTaken(other, logged)) {
                possible.add(other);
            }
            var caller = callers.get(member);
            if (caller != null && caller.logged != null) {
                possible.add(caller.logged);
            }
            all.put(member, new PossibleAddresses(possible));
        });
        if (!memberships.keySet().containsAll(joined) || memberships.isEmpty()) {
            configured.forEach(
                    (member, address) -> all.putIfAbsent(member, PossibleAddresses.of(address)));
        }
        callers.forEach((member, caller) -> {
            var address = caller.own;
            if (address != null && !isReplaced(member, address, logged)) {
                all.putIfAbsent(member, PossibleAddresses.of(address));
            }
        });
        return all;
    }

    /// Whether the log has a newer member at the address of a caller. A caller with a higher id may
    /// be a successor that this log does not have yet.
    private static boolean isReplaced(
            MemberId caller, PeerAddress address, SortedMap<MemberId, PeerAddress> logged) {
        return !logged.containsKey(caller) && logged.tailMap(caller).containsValue(address);
    }

    /// Whether the log has another member at `place` that the configuration does not move
    /// elsewhere. This member's own logged address never counts as taken.
    private boolean isTaken(PeerAddress place, SortedMap<MemberId, PeerAddress> logged) {
        return logged.entrySet().stream()
                .filter(there -> there.getValue().equals(place) && !there.getKey().equals(self))
                .anyMatch(there -> place.equals(configured.getOrDefault(there.getKey(), place)));
    }

    /// The valid addresses in the groups' logs.
    private SortedMap<MemberId, PeerAddress> logged() {
        var logged = new TreeMap<MemberId, PeerAddress>();
        for (var membership : memberships.values()) {
            membership.forEach((member, text) -> {
                var address = parse(member, text);
                if (address != null) {
                    logged.put(member, address);
                }
            });
        }
        return logged;
    }

    private @Nullable PeerAddress parse(MemberId member, String text) {
        try {
            return PeerAddress.parse(text);
        } catch (IllegalArgumentException e) {
            var known = configured.get(member);
            if (known == null) {
                rateLimitedLog.warn(
                        "address " + member,
                        "member %s is unreachable: %s; update its address in the membership"
                                .formatted(member, e.getMessage()));
            }
            return known;
        }
    }

    /// The candidate addresses of a member, the most likely first. A [Dialer] tries them in turn.
    /// After all members of a group have moved, they must find each other this way before the log
    /// can be updated.
    record PossibleAddresses(List<PeerAddress> inOrder) {
        PossibleAddresses {
            inOrder = inOrder.stream().distinct().toList();
            if (inOrder.isEmpty()) {
                throw new IllegalArgumentException("a member needs at least one address");
            }
        }

        static PossibleAddresses of(PeerAddress... inOrder) {
            return new PossibleAddresses(List.of(inOrder));
        }

        @Override
        public String toString() {
            return inOrder.stream().map(PeerAddress::toString).collect(joining(" or "));
        }
    }
}
