package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Linearizable reads on a follower: requests the read index from the leader (Raft thesis §6.4).
/// All reads of one kind in a batch of events share one request. A request without a response is
/// retried with the same id, so that a slow response still counts.
final class FollowerReads {
    private final CoreState state;
    private final MemberId leader;
    private final ReadQueue byQuorum = new ReadQueue(false);
    private final ReadQueue byLease = new ReadQueue(true);

    FollowerReads(CoreState state, MemberId leader) {
        this.state = state;
        this.leader = leader;
    }

    /// @param lease whether the leader's lease may confirm it
    void add(long read, boolean lease) {
        (lease ? byLease : byQuorum).collected.add(read);
    }

    /// Sends requests for the collected reads, and retries those that have timed out.
    void flush() {
        byQuorum.flush();
        byLease.flush();
    }

    /// A response also completes earlier requests, because its index covers everything committed
    /// since. But a response confirmed by a lease does not complete reads that need a quorum.
    void onResponse(long requestId, long index) {
        if (byQuorum.inFlight.containsKey(requestId)) {
            byQuorum.complete(requestId, index);
            byLease.complete(requestId, index);
        } else if (byLease.inFlight.containsKey(requestId)) {
            byLease.complete(requestId, index);
        }
    }

    long deadline() {
        return Math.min(byQuorum.deadline(), byLease.deadline());
    }

    void rejectAll() {
        byQuorum.rejectAll();
        byLease.rejectAll();
    }

    /// The reads of one kind.
    private final class ReadQueue {
        private final boolean lease;
        private final List<Long> collected = new ArrayList<>();
        private final SortedMap<Long, List<Long>> inFlight = new TreeMap<>();
        private long retryAt;

        ReadQueue(boolean lease) {
            this.lease = lease;
        }

        void flush() {
            if (!collected.isEmpty()) {
                var requestId = state.freshNumber();
                inFlight.put(requestId, List.copyOf(collected));
                collected.clear();
                sendRequest(requestId);
            } else if (!inFlight.isEmpty() && state.now() >= retryAt) {
                sendRequest(inFlight.lastKey());
            }
        }

        private void sendRequest(long requestId) {
            retryAt = state.now() + state.timing().heartbeatNanos();
            var proven = !state.ballot().unproven();
            var message = new Message.RequestReadIndex(state.term(), requestId, lease, proven);
            state.outbox().send(leader, message);
        }

        /// Completes all requests up to `requestId`.
        void complete(long requestId, long index) {
            var completed = inFlight.headMap(requestId + 1);
            completed
                    .values()
                    .forEach(reads ->
                            reads.forEach(
                                    read -> state.outbox().emit(new Effect.ReadAt(read, index))));
            completed.clear();
        }

        long deadline() {
            return inFlight.isEmpty() ? Long.MAX_VALUE : retryAt;
        }

        void rejectAll() {
            collected.forEach(this::reject);
            inFlight.values().forEach(reads -> reads.forEach(this::reject));
            collected.clear();
            inFlight.clear();
        }

        private void reject(long read) {
            state.outbox().emit(new Effect.RejectRead(read, new Rejection.NotLeader(null)));
        }
    }
}
