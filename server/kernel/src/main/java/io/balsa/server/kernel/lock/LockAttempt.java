package io.balsa.server.kernel.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.Relation;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.RangeQuery.Span;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.lock.Locks.LockFailure;
import io.balsa.server.kernel.lock.Locks.LockHolder;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.kernel.watch.EventBatch;
import io.balsa.server.kernel.watch.WatchHub;
import io.balsa.server.kernel.watch.WatchStream;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;
import io.balsa.server.kernel.watch.Watcher;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// One client's attempt to acquire a lock.
///
/// It writes a key into the lock's queue and finds its predecessor. If there is one, it waits until
/// that key or its own is deleted, and checks again.
///
/// Every request rewrites the key, even if the client is already queued. The key's mod revision
/// then identifies the latest request, so an earlier one that ends late cannot delete the key.
public final class LockAttempt {
    /// As in etcd.
    public static final long TTL_MILLIS = SECONDS.toMillis(60);

    /// Finding a predecessor reads the keys of all waiters, each of which contains the name.
    private static final int NAME_BYTES_MAX = 1_024;

    /// The approximate memory of a waiting client, in addition to its key and its call.
    private static final int WAITING_BYTES = 2 << 10;

    private final Locks locks;
    private final Call call;

    /// For work that cancellation must not drop: a write in flight, and the deletion of its key.
    private final Call detached;

    /// Retained from before the first write until `holder` completes, and by such work.
    private final CleanupMemory memory;

    private final CompletableFuture<LockHolder> holder = new CompletableFuture<>();

    // Set before the key is written.
    private Bytes key = Bytes.EMPTY;
    private int queueBytes;
    private long lease;
    private boolean isOwnLease;

    // Guarded by this.
    private boolean hasLeft;
    private long createRevision;

    /// The key's mod revision as this request wrote it; 0 before that.
    private long modRevision;

    /// Whether to delete the key if the client leaves. False if the client is re-acquiring a lock
    /// that it holds.
    private boolean isDeletedOnLeave;

    private @Nullable DeletionWatch watch;

    /// @param call the client's call. Only the key of its request is retained while it waits
    LockAttempt(Locks locks, Call call) {
        this.locks = locks;
        this.call = call;
        this.detached = call.detached();
        this.memory = new CleanupMemory(call.memory());
    }

    /// Completes when the client holds the lock.
    CompletableFuture<LockHolder> holder() {
        return holder;
    }

    /// Abandons the attempt: the client has stopped waiting, or did not get the response.
    void cancel() {
        fail(RequestFailure.cancelled());
        leave();
    }

    void begin(Bytes queue, Bytes value, long wantedLease) {
        if (!memory.retain()) {
            holder.completeExceptionally(overloaded());
            return;
        } else if (queue.size() > NAME_BYTES_MAX + 1) {
            fail(
                    RequestFailure.rejected(
                            Reason.INVALID,
                            "a lock or election name may have at most %d bytes"
                                    .formatted(NAME_BYTES_MAX)));
            return;
        }
        isOwnLease = wantedLease == 0;
        lease = isOwnLease ? locks.leases().newId() : wantedLease;
        var id = Long.toString(lease, 16).getBytes(US_ASCII);
        var bytes = new byte[queue.size() + id.length];
        queue.buffer().get(bytes, 0, queue.size());
        System.arraycopy(id, 0, bytes, queue.size(), id.length);
        key = Bytes.owning(bytes);
        queueBytes = queue.size();
        if (isOwnLease) {
            var _ =
                    then(
                            call.run(locks.leases().grant(lease, TTL_MILLIS)),
                            _ -> write(value, null));
        } else {
            write(value, null);
        }
    }

    /// Writes the key.
    ///
    /// @param present the key's current state; null if it does not exist
    private void write(Bytes value, @Nullable KeyValue present) {
        if (hasLeft() || !memory.retain()) {
            return;
        }
        var expected = present == null ? 0 : present.modRevision();
        var txn =
                new Txn(
                        List.of(Compare.unchangedSince(key, expected)),
                        List.of(new Put(key, value, lease, false)),
                        List.of(RangeQuery.of(KeyRange.of(key)).projected(Projection.KEYS)));
        var request = locks.requests().writeIdempotent(txn);
        var done =
                then(
                        call.run(request.withAction(_ -> request.action().execute(detached))),
                        response -> {
                            var result = (TxnResult) response.result();
                            if (result.succeeded()) {
                                onWritten(present, result.revision());
                            } else {
                                var found = ((RangeResult) result.results().getFirst()).keyValues();
                                write(value, found.isEmpty() ? null : found.getFirst());
                            }
                        });
        var _ = done.whenComplete((_, _) -> memory.release());
    }

    private void onWritten(@Nullable KeyValue before, long revision) {
        synchronized (this) {
            createRevision = before == null ? revision : before.createRevision();
            modRevision = revision;
            isDeletedOnLeave = before == null;
            if (hasLeft) {
                withdraw();
                return;
            }
        }
        findPredecessor(Consistency.LOCAL); // This member has applied the write.
    }

    /// Finds the client's key and its predecessor.
    private void findPredecessor(Consistency consistency) {
        var queue = Bytes.owning(Arrays.copyOf(key.array(), queueBytes));
        var untilOwn = new RevisionFilter(Span.ANY, new Span(0, createRevision));
        var query =
                RangeQuery.of(KeyRange.prefix(queue))
                        .filtered(untilOwn)
                        .sorted(SortBy.CREATE_REVISION, Order.DESCENDING)
                        .limited(2)
                        .projected(Projection.KEYS);
        var _ =
                then(
                        locks.readWithRetry(call, query, consistency),
                        response -> {
                            var last = ((RangeResult) response.result()).keyValues();
                            if (last.isEmpty()
                                    || last.getFirst().createRevision() != createRevision) {
                                fail(LockFailure.lostKey());
                            } else if (last.size() > 1) {
                                await(last.getLast().key(), response.result().revision());
                            } else if (last.getFirst().modRevision() == modRevision) {
                                succeed(response);
                            } else {
                                rewriteAndSucceed();
                            }
                        });
    }

    /// Another request of the client has written the key since. If that one is still waiting, its
    /// cancellation would delete the key of the holder, unless the key is written once more.
    private void rewriteAndSucceed() {
        var isSame =
                new OfNumber(
                        KeyRange.of(key),
                        Attribute.CREATE_REVISION,
                        Relation.EQUAL,
                        createRevision);
        var txn = new Txn(List.of(isSame), List.of(new Put(key, null, null, false)), List.of());
        var _ =
                then(
                        call.run(locks.requests().writeIdempotent(txn)),
                        response -> {
                            if (((TxnResult) response.result()).succeeded()) {
                                succeed(response);
                            } else {
                                fail(LockFailure.lostKey());
                            }
                        });
    }

    private void succeed(StoreResult response) {
        var revision = response.result().revision();
        locks.removeWaiting(this);
        if (holder.complete(
                new LockHolder(response.term(), revision, key, createRevision, lease))) {
            memory.release();
        }
    }

    private void await(Bytes before, long revision) {
        var next = new DeletionWatch(this);
        boolean hasCapacity;
        synchronized (this) {
            if (hasLeft) {
                return;
            }
            isDeletedOnLeave = true;
            hasCapacity =
                    watch != null || call.memory().stayOpen(WAITING_BYTES + (long) key.size());
            watch = next;
            locks.addWaiting(this);
        }
        if (hasCapacity) {
            next.start(locks.watches(), call.owner(), List.of(before, key), revision + 1);
        } else {
            fail(overloaded());
        }
    }

    private static RequestFailure overloaded() {
        return RequestFailure.rejected(
                Reason.OVERLOADED,
                "too many waiting clients or open streams on this member: try another member");
    }

    /// This key or its predecessor was deleted.
    void onDeletion() {
        findPredecessor(Consistency.LINEARIZABLE);
    }

    void onNoLeader() {
        fail(RequestFailure.rejected(Reason.NO_LEADER, "this member has lost its leader"));
    }

    /// The member is shutting down. The client keeps its place in the queue, and can retry on
    /// another member.
    void onStopped() {
        synchronized (this) {
            isDeletedOnLeave = false;
        }
        fail(RequestFailure.rejected(Reason.STOPPED, "this member is shutting down"));
    }

    void fail(Throwable reason) {
        // A client that was told that it holds the lock keeps it.
        if (holder.completeExceptionally(reason)) {
            leave();
            memory.release();
        }
    }

    private synchronized boolean hasLeft() {
        return hasLeft;
    }

    private void leave() {
        DeletionWatch last;
        synchronized (this) {
            if (hasLeft) {
                return;
            }
            hasLeft = true;
            last = watch;
            withdraw();
        }
        locks.removeWaiting(this);
        if (last != null) {
            last.end();
        }
    }

    /// Only a client that has got the lock can find no memory for this.
    private void withdraw() {
        if ((isOwnLease || (modRevision != 0 && isDeletedOnLeave)) && memory.retain()) {
            var done =
                    isOwnLease
                            ? locks.revoke(detached, lease)
                            : locks.withdraw(detached, key, modRevision);
            var _ = done.thenRun(memory::release);
        }
    }

    /// Continues with the result, or fails the attempt.
    private CompletableFuture<?> then(
            CompletableFuture<StoreResult> pending, Consumer<StoreResult> next) {
        return pending.whenComplete((response, failure) -> {
            if (failure != null) {
                fail(FailureCauses.of(failure));

            } else {
                next.accept(response);
            }
        });
    }

    /// The memory of what a [LockAttempt] does after its client has left, and so after the call's
    /// memory is released. It is held while anything retains it. Thread-safe.
    static final class CleanupMemory {
        /// About what deleting a key takes, with the longest name.
        private static final int BYTES = 3 << 10;

        private final Reservation reservation;

        // Guarded by this.
        private int users;

        CleanupMemory(RequestMemory call) {
            var budget = call.budget(Account.STREAMS);
            reservation =
                    (budget != null ? budget : MemoryBudget.exclusive(Integer.MAX_VALUE))
                            .reservation();
        }

        /// Returns false if there is no memory.
        synchronized boolean retain() {
            var hasMemory = users > 0 || reservation.add(BYTES);
            users += hasMemory ? 1 : 0;
            return hasMemory;
        }

        synchronized void release() {
            if (--users == 0) {
                reservation.release();
            }
        }
    }

    /// Notifies a [LockAttempt] once when one of the watched keys was, or may have been, deleted.
    static final class DeletionWatch implements WatchClient {
        private final LockAttempt attempt;
        private final AtomicBoolean isClosed = new AtomicBoolean();
        private volatile @Nullable WatchStream stream;

        DeletionWatch(LockAttempt attempt) {
            this.attempt = attempt;
        }

        /// @param revision the first revision at which a deletion counts
        void start(WatchHub hub, Object owner, List<Bytes> keys, long revision) {
            var opened = hub.open(this, owner, this, _ -> null);
            stream = opened;
            for (var key : keys) {
                opened.create(
                        new WatchOptions(
                                KeyRange.of(key), revision, Filter.PUTS, false, false, false),
                        0);
            }
            if (isClosed.get()) {
                opened.close();
            }
        }

        /// Cancels the watch, unless it has already ended.
        ///
        /// @return whether this call ended it
        boolean end() {
            if (!isClosed.compareAndSet(false, true)) {
                return false;
            }
            var opened = stream;
            if (opened != null) {
                opened.close();
            }
            return true;
        }

        private void notifyAttempt() {
            if (end()) {
                attempt.onDeletion();
            }
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void onEvents(Watcher watcher, EventBatch events, long revision) {
            notifyAttempt();
        }

        @Override
        public void onCancelled(long watchId, String reason, long revision) {
            notifyAttempt();
        }

        @Override
        public void onCompacted(long watchId, long compactedRevision) {
            notifyAttempt();
        }

        @Override
        public void onRejected(String reason, long revision) {
            if (end()) {
                attempt.fail(RequestFailure.rejected(Reason.OVERLOADED, reason));
            }
        }

        @Override
        public void onFailed(RequestFailure failure) {
            notifyAttempt();
        }

        @Override
        public void onStopped() {
            if (end()) {
                attempt.onStopped();
            }
        }
    }
}
