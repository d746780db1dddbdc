package io.balsa.server.api.admin;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.server.service.membership.ClusterChange;
import io.balsa.server.service.membership.ClusterChange.Conditional;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MoveRequest;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.TransferRequest;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Converts membership requests. An invalid one causes an [IllegalArgumentException] with a message
/// for the client.
final class AdminRequests {
    private AdminRequests() {}

    static Conditional of(AddLearnerRequest request) {
        var millis = Integer.toUnsignedLong(request.getTimeoutMs());
        var within =
                millis == 0
                        ? ClusterChange.AddLearner.DEFAULT_TIMEOUT_NANOS
                        : MILLISECONDS.toNanos(millis);
        var learner =
                new ClusterChange.AddLearner(
                        id(request.getMember().getId()),
                        request.getMember().getPeerAddress(),
                        request.getAutoPromote(),
                        request.getBlocking() ? within : 0);
        return expecting(learner, request.hasExpected(), request.getExpected());
    }

    static Conditional of(PromoteRequest request) {
        var promote = new ClusterChange.Promote(ids(request.getLearnersList()));
        return expecting(promote, request.hasExpected(), request.getExpected());
    }

    static Conditional of(ChangeMembershipRequest request) {
        var voters = addresses(request.getVotersList());
        var replace = new ClusterChange.ReplaceVoters(voters, request.getRetain());
        return expecting(replace, request.hasExpected(), request.getExpected());
    }

    static Conditional of(RemoveRequest request) {
        var remove = new ClusterChange.Remove(ids(request.getMembersList()), request.getWait());
        return expecting(remove, request.hasExpected(), request.getExpected());
    }

    static Conditional of(MoveRequest request) {
        if (request.getMembersList().isEmpty()) {
            throw new IllegalArgumentException("specify at least one member");
        }
        var move = new ClusterChange.Move(addresses(request.getMembersList()));
        return expecting(move, request.hasExpected(), request.getExpected());
    }

    static Conditional of(TransferRequest request) {
        var to = request.getTo();
        return new ClusterChange.Transfer(to == 0 ? null : id(to)).unconditional();
    }

    static SortedMap<MemberId, String> addresses(List<MemberAddress> members) {
        var addresses = new TreeMap<MemberId, String>();
        for (var member : members) {
            addresses.put(id(member.getId()), member.getPeerAddress());
        }
        return addresses;
    }

    private static SortedSet<MemberId> ids(List<Long> numbers) {
        if (numbers.isEmpty()) {
            throw new IllegalArgumentException("specify at least one member");
        }
        var ids = new TreeSet<MemberId>();
        numbers.forEach(number -> ids.add(id(number)));
        return ids;
    }

    private static MemberId id(long number) {
        if (number <= 0) {
            throw new IllegalArgumentException(
                    "a member id must be greater than 0, not " + Long.toUnsignedString(number));
        }
        return MemberId.of(number);
    }

    private static Conditional expecting(
            ClusterChange request, boolean isExpected, io.balsa.wire.v1.EntryId expected) {
        return isExpected
                ? new Conditional(request, new EntryId(expected.getTerm(), expected.getIndex()))
                : request.unconditional();
    }
}
