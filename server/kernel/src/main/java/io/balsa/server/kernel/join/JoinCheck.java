package io.balsa.server.kernel.join;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.join.Replacer.Obstacle;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Compares a process without data that wants to be added with the current members. No two members
/// may share an address or a name.
///
/// @param replacesMembers whether there is a [Replacer]
record JoinCheck(
        JoinRequest request,
        Membership membership,
        Map<MemberId, MemberAttributes> attributes,
        HealthMonitor health,
        boolean replacesMembers) {
    /// Members that have added themselves may never start.
    private static final int AWAITING_PROMOTION_MAX = 2;

    /// The member at the caller's address, if the caller may take its id: it has never started, or
    /// is a learner of the same name that has stopped. That makes the request idempotent. Null if
    /// there is none.
    @Nullable MemberId unusedId() {
        return membership.members().stream()
                .filter(this::hasAddress)
                .filter(id -> isUnnamed(id) || isStoppedLearner(id))
                .findFirst()
                .orElse(null);
    }

    /// Without a replacer, only one whose name a member with a replacer has reserved.
    private boolean isStoppedLearner(MemberId id) {
        return hasName(id)
                && !membership.isVoter(id)
                && (replacesMembers ? !health.responds(id) : membership.promotable().contains(id));
    }

    boolean isUnnamed(MemberId id) {
        return nameOf(id).isEmpty();
    }

    private boolean hasAddress(MemberId id) {
        return request.getPeerAddress().equals(membership.addresses().get(id));
    }

    private boolean hasName(MemberId id) {
        return !isUnnamed(id) && nameOf(id).equals(request.getName());
    }

    private String nameOf(MemberId id) {
        return attributes.getOrDefault(id, MemberAttributes.NONE).name();
    }

    /// The members that must go before the caller can be added.
    SortedMap<MemberId, Obstacle> obstacles() {
        var own = unusedId();
        var obstacles = new TreeMap<MemberId, Obstacle>();
        for (var id : membership.members()) {
            var obstacle = id.equals(own) ? null : obstacle(id, own == null);
            if (obstacle != null) {
                obstacles.put(id, obstacle);
            }
        }
        var waiting = membership.promotable();
        if (own == null && obstacles.isEmpty() && waiting.size() >= AWAITING_PROMOTION_MAX) {
            obstacles.put(
                    waiting.stream().min(Comparator.comparing(health::responds)).orElseThrow(),
                    new Obstacle(
                            "only %d learners may wait for their promotion"
                                    .formatted(AWAITING_PROMOTION_MAX),
                            false));
        }
        return obstacles;
    }

    /// An initial member's name is unknown until it has published it, and that of a joining one
    /// until it is reserved. Either may be the caller's.
    private @Nullable Obstacle obstacle(MemberId id, boolean isNew) {
        if (hasName(id) && hasAddress(id)) {
            return new Obstacle("a process without data has its name and its address", true);
        } else if (hasName(id)) {
            return new Obstacle(
                    "the process at %s has the same name".formatted(request.getPeerAddress()),
                    false);
        } else if (hasAddress(id)) {
            return new Obstacle("a process without data has its address", false);
        }
        var willVote = membership.isVoter(id) || membership.promotable().contains(id);
        return isNew && replacesMembers && isUnnamed(id) && willVote
                ? new Obstacle(
                        "it has not published its name, which a joining member may share", false)
                : null;
    }

    /// Why the caller cannot be added while the obstacles exist, if an operator must remove them.
    RequestFailure rejection() {
        var id = obstacles().firstKey();
        var address = membership.addresses().get(id);
        if (hasAddress(id)) {
            return RequestFailure.invalid(
                    ("member %s has already been bootstrapped: it has run as \"%s\" at %s, but this"
                                    + " data directory is empty. Start it with its data,"
                                    + " remove it ('balsa member remove %s'),"
                                    + " or set autopilot.enabled on all members")
                            .formatted(id, nameOf(id), address, id));
        }
        return hasName(id)
                ? RequestFailure.invalid(
                        "member %s at %s is already named \"%s\": remove it, or choose another name"
                                .formatted(id, address, nameOf(id)))
                : RequestFailure.rejected(
                        Reason.CHANGE_REJECTED,
                        "the members %s have not caught up yet: start or remove them first"
                                .formatted(membership.promotable()));
    }
}
