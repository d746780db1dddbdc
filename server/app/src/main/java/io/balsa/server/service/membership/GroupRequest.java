package io.balsa.server.service.membership;

import static java.util.Collections.unmodifiableSortedMap;
import static java.util.Collections.unmodifiableSortedSet;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.SortedMap;
import java.util.SortedSet;

/// A request to change the members or the leader of the group. It is no error to ask for something
/// that is already true.
public sealed interface GroupRequest {
    /// Adds a learner, or changes the address of an existing one.
    ///
    /// @param address its address for other members, as `host:port`
    /// @param autoPromote make it a voter when it is up to date
    /// @param patienceNanos how long to wait until it is up to date before answering; 0 answers as
    ///   soon as it is a member
    record AddLearner(MemberId member, String address, boolean autoPromote, long patienceNanos)
            implements GroupRequest {
        /// How long to wait until the member has caught up, if the client does not say.
        public static final long PATIENCE_NANOS = SECONDS.toNanos(60);
    }

    /// Adds a learner with an id that no member has had.
    ///
    /// @param address its address for other members, as `host:port`
    /// @param autoPromote make it a voter when it is up to date
    record AddNewMember(String address, boolean autoPromote) implements GroupRequest {}

    /// Makes learners voters, each when it is up to date.
    record Promote(SortedSet<MemberId> learners) implements GroupRequest {
        public Promote {
            learners = unmodifiableSortedSet(learners);
        }
    }

    /// Replaces all voters by these.
    ///
    /// @param voters the voters with their addresses; an address may be empty for an existing
    ///   member
    /// @param retain keep the other voters as learners
    record ReplaceVoters(SortedMap<MemberId, String> voters, boolean retain)
            implements GroupRequest {
        public ReplaceVoters {
            voters = unmodifiableSortedMap(voters);
        }
    }

    /// Removes voters and learners. Their ids are never used again.
    record Remove(SortedSet<MemberId> members) implements GroupRequest {
        public Remove {
            members = unmodifiableSortedSet(members);
        }
    }

    /// Changes the addresses of members.
    ///
    /// @param addresses the new addresses, as `host:port`
    record Move(SortedMap<MemberId, String> addresses) implements GroupRequest {
        public Move {
            addresses = unmodifiableSortedMap(addresses);
        }
    }

    /// Transfers leadership.
    ///
    /// @param to the next leader; null for the voter with the longest log
    record Transfer(@Nullable MemberId to) implements GroupRequest {}

    /// Carries `request` out, or refuses it if it would have to wait for a member.
    record Immediate(GroupRequest request) implements GroupRequest {}

    /// A request, possibly conditional on the present membership.
    ///
    /// @param expected the entry of the expected membership; if another one is in force, the
    ///   request is refused. Null for any
    record Conditional(GroupRequest request, @Nullable EntryId expected) {}

    /// The request without a condition.
    default Conditional always() {
        return new Conditional(this, null);
    }
}
