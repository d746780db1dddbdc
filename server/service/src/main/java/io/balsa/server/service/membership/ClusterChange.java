package io.balsa.server.service.membership;

import static java.util.Collections.unmodifiableSortedMap;
import static java.util.Collections.unmodifiableSortedSet;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.SortedMap;
import java.util.SortedSet;

/// A request to change the cluster's membership or leader. Requesting a state that already holds is
/// not an error.
public sealed interface ClusterChange {
    /// Adds a learner, or changes the address of an existing one.
    ///
    /// @param address its peer address, as `host:port`
    /// @param autoPromote whether to promote it to voter once it has caught up
    /// @param timeoutNanos how long to wait for it to catch up before responding; 0 responds as
    ///   soon as it is a member
    record AddLearner(MemberId member, String address, boolean autoPromote, long timeoutNanos)
            implements ClusterChange {
        /// The default time to wait for the learner to catch up.
        public static final long DEFAULT_TIMEOUT_NANOS = SECONDS.toNanos(60);
    }

    /// Adds a learner with a new, never used id.
    ///
    /// @param address its peer address, as `host:port`
    /// @param autoPromote whether to promote it to voter once it has caught up
    record AddNewMember(String address, boolean autoPromote) implements ClusterChange {}

    /// Promotes learners to voters, each once it has caught up.
    record Promote(SortedSet<MemberId> learners) implements ClusterChange {
        public Promote {
            learners = unmodifiableSortedSet(learners);
        }
    }

    /// Replaces the set of voters. It waits only if there are new ones.
    ///
    /// @param voters the voters with their addresses; an address may be empty for an existing
    ///   member
    /// @param retain whether to keep the former voters as learners
    record ReplaceVoters(SortedMap<MemberId, String> voters, boolean retain)
            implements ClusterChange {
        public ReplaceVoters {
            voters = unmodifiableSortedMap(voters);
        }
    }

    /// Removes voters and learners. Their ids are never used again.
    ///
    /// @param waits whether the leader waits for a majority of the remaining voters, instead of
    ///   rejecting the request at once. It never removes a member without one
    record Remove(SortedSet<MemberId> members, boolean waits) implements ClusterChange {
        public Remove {
            members = unmodifiableSortedSet(members);
        }
    }

    /// Changes the addresses of members.
    ///
    /// @param addresses the new addresses, as `host:port`
    record Move(SortedMap<MemberId, String> addresses) implements ClusterChange {
        public Move {
            addresses = unmodifiableSortedMap(addresses);
        }
    }

    /// Transfers leadership.
    ///
    /// @param to the next leader; null for the voter with the longest log
    record Transfer(@Nullable MemberId to) implements ClusterChange {}

    /// Executes `request`, or rejects it if it would have to wait for a member.
    record Immediate(ClusterChange request) implements ClusterChange {}

    /// A request, optionally conditional on the current membership.
    ///
    /// @param expected the entry of the expected membership; if another is in effect, the request
    ///   is rejected. Null for any
    record Conditional(ClusterChange request, @Nullable EntryId expected) {}

    /// The request without a condition.
    default Conditional unconditional() {
        return new Conditional(this, null);
    }
}
