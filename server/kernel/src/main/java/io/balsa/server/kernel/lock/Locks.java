package io.balsa.server.kernel.lock;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.kernel.watch.WatchHub;
import io.balsa.wire.v1.Reason;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Distributed locks, for clients of this member. Every member accepts every request.
///
/// The clients of a lock form a queue of keys. Each key is the lock name, a slash and the client's
/// lease id, and is attached to that lease. The client whose key was created first holds the lock.
/// Every other client waits until its predecessor's key is deleted, so each deletion wakes one
/// client. etcd's clients use the same keys.
///
/// Its requests fail with a [RequestFailure] or a [LockFailure].
public final class Locks {
    /// How long clients keep waiting without a leader before they fail and can try another member.
    private static final long NO_LEADER_NANOS_MAX = SECONDS.toNanos(10);

    private static final long POLL_NANOS = MILLISECONDS.toNanos(500);

    /// The delay between attempts to delete the key or lease of a client that has left.
    private static final long RETRY_NANOS = SECONDS.toNanos(1);

    private final StoreRequests requests;
    private final ReplicatedStore store;
    private final WatchHub watches;
    private final LeaseRequests leases;
    private final Scheduler tasks;
    private final Set<LockAttempt> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

    private Locks(StoreRequests requests, WatchHub watches, LeaseRequests leases, Scheduler tasks) {
        this.requests = requests;
        this.store = requests.store();
        this.watches = watches;
        this.leases = leases;
        this.tasks = tasks;
    }

    /// Serves locks.
    ///
    /// @param tasks runs short tasks until the member stops
    public static Locks start(
            StoreRequests requests, WatchHub watches, LeaseRequests leases, Scheduler tasks) {
        var locks = new Locks(requests, watches, leases, tasks);
        tasks.repeat(locks::checkLeader, POLL_NANOS);
        return locks;
    }

    /// Waits for a lock until the call is cancelled. Requests with the same lease count as one
    /// client, which keeps its place in the queue when it retries.
    ///
    /// @param value the value of the client's key
    /// @param lease 0 grants a lease of [LockAttempt#TTL_MILLIS], which is never renewed
    public Request<LockHolder> acquire(Bytes name, Bytes value, long lease) {
        var queue = queue(name);
        return Request.of(
                        call -> {
                            var attempt = new LockAttempt(this, call);
                            attempt.begin(queue, value, lease);
                            call.onCancel(attempt::cancel);
                            return attempt.holder();
                        })
                .requiring(PermissionCheck.toRead(KeyRange.prefix(queue)))
                .loggedAs(AuditEvent.change("lock", name));
    }

    /// Releases a lock.
    ///
    /// @param key of the [LockHolder]
    public Request<StoreResult> release(Bytes key) {
        return requests.write(new DeleteRange(KeyRange.of(key), false), null);
    }

    /// The key prefix of a lock.
    static Bytes queue(Bytes name) {
        var bytes = new byte[name.size() + 1];
        name.buffer().get(bytes, 0, name.size());
        bytes[name.size()] = '/';
        return Bytes.owning(bytes);
    }

    /// Deletes the key of a client that has stopped waiting, so that others need not wait for its
    /// lease to expire. Does nothing if the client has sent a newer request.
    ///
    /// @param modRevision of the key as the client's request wrote it
    CompletableFuture<?> withdraw(Call call, Bytes key, long modRevision) {
        var isUnchanged = List.of(Compare.unchangedSince(key, modRevision));
        var delete = new DeleteRange(KeyRange.of(key), false);
        var txn = new Txn(isUnchanged, List.of(delete), List.of());
        return retry(() -> call.run(requests.writeIdempotent(txn)));
    }

    /// Revokes the lease of a client that has left, which deletes its key.
    CompletableFuture<?> revoke(Call call, long lease) {
        return retry(() -> call.run(leases.revoke(lease)));
    }

    /// Retries until it succeeds or fails permanently.
    private CompletableFuture<?> retry(Supplier<CompletableFuture<StoreResult>> attempt) {
        var done = new CompletableFuture<Boolean>();
        retry(attempt, done);
        return done;
    }

    private void retry(
            Supplier<CompletableFuture<StoreResult>> attempt, CompletableFuture<Boolean> done) {
        var _ =
                attempt.get()
                        .whenComplete((_, failure) -> {
                            if (failure != null && isTransient(failure)) {
                                tasks.schedule(() -> retry(attempt, done), RETRY_NANOS);
                            } else {
                                done.complete(true);
                            }
                        });
    }

    /// Reads a queue. If the member is overloaded, the client keeps its place and the read is
    /// retried.
    CompletableFuture<StoreResult> readWithRetry(
            Call call, RangeQuery query, Consistency consistency) {
        return call.run(requests.read(query, consistency))
                .exceptionallyCompose(failure ->
                        FailureCauses.of(failure) instanceof RequestFailure known
                                        && known.reason() == Reason.OVERLOADED
                                ? later(() -> readWithRetry(call, query, consistency))
                                : CompletableFuture.failedFuture(failure));
    }

    private <T> CompletableFuture<T> later(Supplier<CompletableFuture<T>> attempt) {
        Executor delayed = task -> tasks.schedule(task, POLL_NANOS);
        return CompletableFuture.runAsync(() -> {}, delayed).thenCompose(_ -> attempt.get());
    }

    /// Whether the failure is transient. It is not if this member was removed from the cluster.
    private boolean isTransient(Throwable failure) {
        return NotAMember.rejectionReason(store.state()) == null
                && FailureCauses.of(failure) instanceof RequestFailure known
                && switch (known.reason()) {
                    case NO_LEADER, LEADER_CHANGED, LEADER_LOST, OVERLOADED, DISK_FULL, TIMED_OUT ->
                            true;
                    default -> false;
                };
    }

    private void checkLeader() {
        // No leader is known during an election, which alone is no reason to fail.
        if (store.state().leaderContactAgeNanos() > NO_LEADER_NANOS_MAX) {
            List.copyOf(waiting).forEach(LockAttempt::onNoLeader);
        }
    }

    /// How many clients are waiting for a lock.
    public int waiting() {
        return waiting.size();
    }

    void addWaiting(LockAttempt attempt) {
        waiting.add(attempt);
    }

    void removeWaiting(LockAttempt attempt) {
        waiting.remove(attempt);
    }

    StoreRequests requests() {
        return requests;
    }

    WatchHub watches() {
        return watches;
    }

    LeaseRequests leases() {
        return leases;
    }

    /// Why a client does not hold a lock or is not the leader. The messages are etcd's.
    public static final class LockFailure extends Exception {
        private static final long serialVersionUID = 1;

        private LockFailure(String message) {
            super(message, null, false, false);
        }

        /// The client's key was deleted while it waited, usually because its lease expired.
        static LockFailure lostKey() {
            return new LockFailure("mutex: session is expired");
        }

        /// The client is not, or is no longer, the leader.
        static LockFailure notLeader() {
            return new LockFailure("election: not leader");
        }

        /// The election has no candidate.
        static LockFailure noLeader() {
            return new LockFailure("election: no leader");
        }
    }

    /// A client that holds a lock or has won an election.
    ///
    /// @param term the Raft term
    /// @param revision the store's revision when it held the lock
    /// @param key exists for as long as the client holds the lock
    /// @param createRevision of the key. It is the fencing token: higher than that of any earlier
    ///   holder
    /// @param lease the lease that the key is attached to
    public record LockHolder(long term, long revision, Bytes key, long createRevision, long lease) {
        /// The name of the lock or election: the key up to its last slash.
        public Bytes name() {
            var end = key.size() - 1;
            while (key.at(end) != '/') {
                end--;
            }
            return Bytes.owning(Arrays.copyOf(key.array(), end));
        }
    }
}
