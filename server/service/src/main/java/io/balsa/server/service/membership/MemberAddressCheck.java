package io.balsa.server.service.membership;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.util.SortedMap;
import java.util.TreeMap;

/// Validates peer addresses before they enter the log, where a wrong one is hard to correct.
final class MemberAddressCheck {
    private MemberAddressCheck() {}

    static void check(SortedMap<MemberId, String> members) throws RequestFailure {
        for (var entry : members.entrySet()) {
            check(entry.getKey(), entry.getValue());
        }
    }

    /// Checks that no other member has one of these addresses. Two members at one address would
    /// shadow each other.
    static void checkFree(SortedMap<MemberId, String> moved, Membership membership)
            throws RequestFailure {
        var all = new TreeMap<>(membership.addresses());
        all.putAll(moved);
        for (var entry : moved.entrySet()) {
            for (var other : all.entrySet()) {
                if (!other.getKey().equals(entry.getKey())
                        && other.getValue().equals(entry.getValue())) {
                    throw RequestFailure.ofChange(
                            new RaftException.ChangeRejected(
                                    new ChangeRejection.MemberExists(other.getKey()),
                                    "member %s already has the address %s; remove or move it first"
                                            .formatted(other.getKey(), other.getValue())));
                }
            }
        }
    }

    static void check(MemberId member, String text) throws RequestFailure {
        String problem;
        try {
            var address = Address.parse(text);
            if (address.port() != 0 && !address.isWildcard()) {
                return;
            }
            problem = "\"%s\" is not an address that peers can connect to".formatted(text);
        } catch (IllegalArgumentException broken) {
            problem = String.valueOf(broken.getMessage());
        }
        throw RequestFailure.rejected(
                Reason.INVALID, "invalid address for member %s: %s".formatted(member, problem));
    }
}
