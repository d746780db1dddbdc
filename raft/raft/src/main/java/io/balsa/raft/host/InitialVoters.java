package io.balsa.raft.host;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.PeerMessage;

import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps the first election of a group among replicas that were created with the same voters.
///
/// Every initial membership is entry 1 of term 1, so the protocol takes different ones for the same
/// entry, and their replicas could form disjoint quorums. So the requests of the first election
/// carry a digest of the voters. A replica keeps the first digest that it sees, in a request or in
/// its own creation, and rejects all others. Thread-safe.
final class InitialVoters {
    private static final long UNKNOWN = PeerMessage.Routed.NO_DIGEST;

    private final AtomicLong digest = new AtomicLong(UNKNOWN);

    /// Returns whether these are the replica's initial voters, which they become if it has none.
    boolean accept(SortedSet<MemberId> voters) {
        var sum = 0L;
        for (var voter : voters) {
            sum = (sum ^ voter.value()) * 0x9E37_79B9_7F4A_7C15L;
            sum ^= sum >>> 29;
        }
        return accept(sum == UNKNOWN ? ~UNKNOWN : sum);
    }

    boolean accept(long offered) {
        return digest.compareAndSet(UNKNOWN, offered) || digest.get() == offered;
    }

    boolean isKnown() {
        return digest.get() != UNKNOWN;
    }

    /// The digest to send with `message`.
    long digestFor(PeerMessage message) {
        var lastIndex =
                switch (message) {
                    case PeerMessage.Protocol(Message.RequestPreVote request, var unused) ->
                            request.lastEntry().index();
                    case PeerMessage.Protocol(Message.RequestVote request, var unused) ->
                            request.lastEntry().index();
                    default -> 0L;
                };
        return lastIndex == 1 ? digest.get() : UNKNOWN;
    }
}
