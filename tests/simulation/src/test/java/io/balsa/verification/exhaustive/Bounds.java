package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Effect;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// The limits of an exploration. It tries everything within them, and nothing beyond.
///
/// @param members the number of members. All of them are voters with the same log of one entry.
///   Where voters are added, the last member starts empty instead
/// @param termMax no member starts an election beyond this term; the group begins in term 1,
///   without a leader
/// @param requestsMax the number of proposals and other requests together
/// @param crashesMax the number of crashes with a restart, of any members, also in the middle of a
///   write
/// @param writesInProgressMax the number of unfinished writes with which a member continues. With
///   0, a member takes no step while it writes, but a crash may still happen in the middle of the
///   write
/// @param heartbeats whether heartbeats are sent; otherwise all of them are lost
/// @param preVotes whether members request pre-votes; otherwise they start elections at once, as an
///   operator can make them do at any time
/// @param requests the requests that leaders receive besides proposals
public record Bounds(
        int members,
        long termMax,
        int requestsMax,
        int crashesMax,
        int writesInProgressMax,
        boolean heartbeats,
        boolean preVotes,
        Requests requests) {

    public Bounds {
        if (requests == Requests.LOST_DISK && crashesMax > 1) {
            throw new IllegalArgumentException("no property holds when more than one disk is lost");
        }
    }

    public enum Requests {
        PROPOSALS_ONLY,
        /// Make the last member a voter.
        ADD_VOTER,
        /// Remove any one voter.
        REMOVE_VOTER,
        /// Transfer leadership to any other voter.
        TRANSFER,
        /// One linearizable read, of a leader.
        READ_ON_LEADER,
        /// One linearizable read, of any member.
        READ_ON_ANY_MEMBER,
        /// No request, but the member that crashes finds its disk empty. Only one member may.
        LOST_DISK
    }

    /// What an exploration must cover to be useful, by the names in [ExplorationReport#seen()].
    List<String> purpose() {
        var purpose =
                new ArrayList<>(
                        List.of("Voted", "Led", "Elected", "Created", "Followed", "Committed"));
        LongStream.rangeClosed(2, termMax).mapToObj(Interner::ledIn).forEach(purpose::add);
        purpose.addAll(
                switch (requests) {
                    case PROPOSALS_ONLY -> List.of();
                    case ADD_VOTER -> List.of("joint IN_FORCE", "joint COMMITTED");
                    case REMOVE_VOTER -> List.of("joint IN_FORCE", "joint COMMITTED", "Removed");
                    case TRANSFER -> List.of("TimeoutNow");
                    case READ_ON_LEADER ->
                            List.of("ReadRequested", "ReadServed", "HeartbeatResponse");
                    case READ_ON_ANY_MEMBER ->
                            List.of("ReadRequested", "ReadServed", "RequestReadIndex", "ReadIndex");
                    case LOST_DISK -> List.of("Proven");
                });
        return purpose;
    }

    /// The possible contents of a member's disk after a crash with these writes unfinished.
    List<DiskImage> afterCrash(DiskImage disk, List<Effect.Persist> inProgress) {
        return requests == Requests.LOST_DISK
                ? List.of(DiskImage.EMPTY)
                : disk.afterCrash(inProgress);
    }

    int voters() {
        return requests == Requests.ADD_VOTER ? members - 1 : members;
    }

    /// Reads the numbers and switches, in order, separated by commas.
    static Bounds parse(String text) {
        var parts = text.split(",", -1);
        return new Bounds(
                Integer.parseInt(parts[0]),
                Long.parseLong(parts[1]),
                Integer.parseInt(parts[2]),
                Integer.parseInt(parts[3]),
                Integer.parseInt(parts[4]),
                Boolean.parseBoolean(parts[5]),
                Boolean.parseBoolean(parts[6]),
                Requests.valueOf(parts[7]));
    }
}
