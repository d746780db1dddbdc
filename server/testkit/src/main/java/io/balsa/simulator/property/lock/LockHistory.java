package io.balsa.simulator.property.lock;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.CampaignRequest;
import io.balsa.wire.etcd.CampaignResponse;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.LockResponse;
import io.balsa.wire.etcd.ResignRequest;
import io.balsa.wire.etcd.UnlockRequest;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/// What happens to one lock or election: what its clients send and are told, and its true queue.
///
/// A client is identified by its lease. It *holds* the lock from when it reads a successful
/// response until it sends a release or its lease ends.
public final class LockHistory {
    private final World world;
    private final Ledger ledger;
    private final ByteString name;
    private final List<Listener> listeners = new ArrayList<>();
    private final List<KeyValue> queue = new ArrayList<>();
    private final TreeMap<Long, Head> heads = new TreeMap<>();
    private final List<Grant> holders = new ArrayList<>();
    private final Map<Long, Long> releasedAt = new HashMap<>();

    /// A successful response to `Lock` or `Campaign`.
    ///
    /// @param revision of its header
    /// @param token the fencing token
    record Grant(String client, long lease, long revision, long token) {}

    /// The first key of the queue, from `revision` until the next head.
    ///
    /// @param keyValue null while the queue is empty
    record Head(long revision, @Nullable KeyValue keyValue) {}

    /// Receives the events of a lock.
    interface Listener {
        /// A client has sent a request for the lock. Returns what receives the end of that call.
        default Consumer<Status> onRequested(long lease) {
            return _ -> {};
        }

        /// A member has sent a grant, which may never arrive.
        default void onGranted(Grant grant) {}

        /// A client has begun to hold the lock.
        default void onAcquired(Grant grant) {}

        /// A client has sent `Unlock` or `Resign`.
        default void onReleased(long lease) {}

        /// A key has left the queue although its lease is alive.
        default void onDequeued(long lease) {}
    }

    /// Starts observing the lock or election with this name.
    public LockHistory(SimulatedCluster cluster, ByteString name) {
        this.world = cluster.world();
        this.ledger = cluster.ledger();
        this.name = name;
        heads.put(0L, new Head(0, null));
        ledger.listen(commit -> commit.changes().forEach(this::onChange));
        cluster.clientNetwork()
                .observe(call ->
                        call.method().startsWith("v3") ? new LockCall(call.client()) : null);
    }

    void listen(Listener listener) {
        listeners.add(listener);
    }

    World world() {
        return world;
    }

    ByteString name() {
        return name;
    }

    /// The clients that hold the lock now.
    List<Grant> holders() {
        holders.removeIf(holder -> !isAlive(holder.lease));
        return List.copyOf(holders);
    }

    /// The heads of the queue from a revision until now, oldest first.
    List<Head> headsSince(long revision) {
        return List.copyOf(heads.tailMap(requireNonNull(heads.floorKey(revision))).values());
    }

    private boolean isAlive(long lease) {
        return ledger.store().lease(lease) != null;
    }

    private boolean isInQueue(ByteString key) {
        return key.startsWith(name.concat(ByteString.copyFromUtf8("/")));
    }

    private long leaseOf(ByteString key) {
        return Long.parseLong(key.substring(name.size() + 1).toStringUtf8(), 16);
    }

    private void onChange(KeyChange change) {
        var key = ByteStrings.string(change.key());
        if (!isInQueue(key)) {
            return;
        }
        queue.removeIf(queued -> queued.key().equals(change.key()));
        if (!change.isDelete()) {
            queue.add(change.keyValue());
        }
        var first =
                queue.stream().min(Comparator.comparingLong(KeyValue::createRevision)).orElse(null);
        if (!Objects.equals(first, heads.lastEntry().getValue().keyValue)) {
            var revision = change.keyValue().modRevision();
            heads.put(revision, new Head(revision, first));
        }
        if (change.isDelete() && isAlive(leaseOf(key))) {
            listeners.forEach(listener -> listener.onDequeued(leaseOf(key)));
        }
    }

    private final class LockCall implements CallObserver {
        private final String client;
        private final long startedAt = world.now();
        private List<Consumer<Status>> ends = List.of();

        /// 0 unless the call requests this lock.
        private long lease;

        LockCall(String client) {
            this.client = client;
        }

        @Override
        public void onRequest(Object request) {
            switch (request) {
                case LockRequest lock when lock.getName().equals(name) ->
                        onAcquire(lock.getLease());
                case CampaignRequest campaign when campaign.getName().equals(name) ->
                        onAcquire(campaign.getLease());
                case UnlockRequest unlock -> onRelease(unlock.getKey());
                case ResignRequest resign -> onRelease(resign.getLeader().getKey());
                default -> {}
            }
        }

        private void onAcquire(long requested) {
            lease = requested;
            ends = listeners.stream().map(listener -> listener.onRequested(lease)).toList();
        }

        private void onRelease(ByteString key) {
            if (isInQueue(key)) {
                var released = leaseOf(key);
                releasedAt.put(released, world.now());
                holders.removeIf(holder -> holder.lease == released);
                listeners.forEach(listener -> listener.onReleased(released));
            }
        }

        @Override
        public void onSent(Object response) {
            if (lease != 0) {
                listeners.forEach(listener -> listener.onGranted(grant(response)));
            }
        }

        @Override
        public void onReceived(Object response) {
            var isCurrent = releasedAt.getOrDefault(lease, 0L) <= startedAt;
            if (isAlive(lease)
                    && isCurrent
                    && holders.stream().noneMatch(holder -> holder.lease == lease)) {
                var grant = grant(response);
                holders.add(grant);
                listeners.forEach(listener -> listener.onAcquired(grant));
            }
        }

        private Grant grant(Object response) {
            if (response instanceof CampaignResponse campaign) {
                return new Grant(
                        client,
                        lease,
                        campaign.getHeader().getRevision(),
                        campaign.getLeader().getRev());
            }
            var revision = ((LockResponse) response).getHeader().getRevision();
            return new Grant(client, lease, revision, revision);
        }

        @Override
        public void onClose(Status status) {
            ends.forEach(end -> end.accept(status));
        }
    }
}
