package io.balsa.server.kernel.lifecycle;

import com.google.protobuf.ByteString;

import io.balsa.server.kernel.codec.Sha256;
import io.balsa.wire.v1.JoinResponse;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/// Tells the damaged members, which may read this member's log and snapshot, from other callers of
/// the peer port. Thread-safe.
///
/// A damaged member sends a secret ticket with each read, and shows its hash to any caller. The
/// member that is asked calls the addresses of its cluster, and accepts a ticket whose hash it
/// finds there. A member of 0.1.0 has no ticket, so reads without one are accepted while such a
/// member says that it is damaged.
final class Tickets {
    private static final int TICKET_BYTES = 16;

    private final ByteString own;
    private final Set<ByteString> accepted = ConcurrentHashMap.newKeySet();

    Tickets(RandomGenerator random) {
        var ticket = new byte[TICKET_BYTES];
        random.nextBytes(ticket);
        own = ByteString.copyFrom(ticket);
    }

    ByteString own() {
        return own;
    }

    ByteString ownHash() {
        return hash(own);
    }

    boolean isAccepted(ByteString ticket) {
        return accepted.contains(ticket);
    }

    /// Whether the damaged process that has responded at a member's address holds `ticket`.
    static boolean isHeldBy(ByteString ticket, JoinResponse response, long cluster) {
        return response.getCluster() == cluster
                && response.getTicketHash().equals(ticket.isEmpty() ? ticket : hash(ticket));
    }

    /// Saves the calls for later reads with a ticket that a member holds.
    void accept(ByteString ticket) {
        if (!ticket.isEmpty()) {
            accepted.add(ticket);
        }
    }

    private static ByteString hash(ByteString ticket) {
        return ByteString.copyFrom(Sha256.digest().digest(ticket.toByteArray()));
    }
}
