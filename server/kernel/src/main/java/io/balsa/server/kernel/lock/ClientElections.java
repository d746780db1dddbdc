package io.balsa.server.kernel.lock;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.Relation;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.lock.Locks.LockFailure;
import io.balsa.server.kernel.lock.Locks.LockHolder;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.kernel.watch.WatchHub;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Leader elections among the cluster's clients. An election is a lock whose holder, the leader,
/// publishes a value that all others can read.
///
/// Its requests fail with a [RequestFailure] or a [LockFailure].
public final class ClientElections {
    private final Locks locks;
    private final StoreRequests requests;

    public ClientElections(Locks locks) {
        this.locks = locks;
        this.requests = locks.requests();
    }

    /// The leader's key at some revision of the store.
    ///
    /// @param term the Raft term
    public record Leader(long term, long revision, KeyValue keyValue) {}

    /// Waits until the client is the leader.
    ///
    /// @param lease 0 grants a lease of [LockAttempt#TTL_MILLIS], which is never renewed
    public Request<LockHolder> campaign(Bytes name, Bytes value, long lease) {
        return locks.acquire(name, value, lease);
    }

    /// Changes the value of a leader.
    ///
    /// @param key of the [LockHolder]
    /// @param createRevision of the [LockHolder]
    public Request<StoreResult> proclaim(Bytes key, long createRevision, Bytes value) {
        return change(key, createRevision, new Put(key, value, null, false))
                .map(response -> {
                    if (response.result() instanceof TxnResult(_, var succeeded, _) && !succeeded) {
                        throw LockFailure.notLeader();
                    }
                    return response;
                });
    }

    /// Gives up leadership. Does nothing if this client is no longer the leader.
    ///
    /// @param key of the [LockHolder]
    /// @param createRevision of the [LockHolder]
    public Request<StoreResult> resign(Bytes key, long createRevision) {
        return change(key, createRevision, new DeleteRange(KeyRange.of(key), false));
    }

    private Request<StoreResult> change(Bytes key, long createRevision, Operation operation) {
        var isSame =
                new OfNumber(
                        KeyRange.of(key),
                        Attribute.CREATE_REVISION,
                        Relation.EQUAL,
                        createRevision);
        return requests.write(new Txn(List.of(isSame), List.of(operation), List.of()), null);
    }

    /// The current leader.
    public Request<Leader> leader(Bytes name) {
        return first(Locks.queue(name))
                .map(response -> {
                    var leader = leader(response);
                    if (leader == null) {
                        throw LockFailure.noLeader();
                    }
                    return leader;
                });
    }

    /// Reports the leader, and then every change of the leader or its value, until the call is
    /// cancelled.
    public Request<ElectionObservation> observe(Bytes name, ElectionObservation.Observer observer) {
        var queue = Locks.queue(name);
        return Request.of(
                        call -> {
                            var observation = new ElectionObservation(this, call, queue, observer);
                            observation.start();
                            call.onCancel(observation::close);
                            return completedFuture(observation);
                        })
                .requiring(PermissionCheck.toRead(KeyRange.prefix(queue)))
                .loggedAs(AuditEvent.read("observe", name));
    }

    /// Reads the first key of a queue.
    Request<StoreResult> first(Bytes queue) {
        var query =
                RangeQuery.of(KeyRange.prefix(queue))
                        .sorted(SortBy.CREATE_REVISION, Order.ASCENDING)
                        .limited(1);
        return requests.read(query, Consistency.LINEARIZABLE);
    }

    /// The leader according to [#first]; null if there is none.
    static @Nullable Leader leader(StoreResult response) {
        var first = ((RangeResult) response.result()).keyValues();
        return first.isEmpty()
                ? null
                : new Leader(response.term(), response.result().revision(), first.getFirst());
    }

    WatchHub watches() {
        return locks.watches();
    }

    long term() {
        return requests.store().state().term();
    }
}
