package io.balsa.vertx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;
import io.balsa.client.LeaseStatus;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The ephemeral keys of a node: its registration and its subscriptions. Thread-safe.
///
/// The cluster can come to differ from them: the lease expires while the node is disconnected, an
/// operator deletes a key, or a restore brings back an earlier set. [#repair] undoes all of these.
final class NodeKeys {
    private static final Logger LOG = LoggerFactory.getLogger(NodeKeys.class);

    private final BalsaClient client;
    private final Duration ttl;
    private final Runnable onReturn;

    // The fields below are guarded by this. Keys are rewritten in their original order, so that
    // others learn the node's address before its subscriptions.
    private final Map<Bytes, Write> keys = new LinkedHashMap<>();
    private CompletableFuture<KeptLease> lease;
    private CompletableFuture<?> repair = completedFuture(null);
    private boolean isClosed;

    private record Write(Bytes key, Bytes value, CompletableFuture<?> end) {}

    /// @param ttl how long the keys outlive the process
    /// @param onReturn called after the node has rewritten keys
    NodeKeys(BalsaClient client, Duration ttl, Runnable onReturn) {
        this.client = client;
        this.ttl = ttl;
        this.onReturn = onReturn;
        this.lease = keep();
    }

    private CompletableFuture<KeptLease> keep() {
        return client.asyncLeases()
                .keepAlive(
                        ttl,
                        state -> {
                            if (state == LeaseState.LOST) {
                                repair();
                            }
                        });
    }

    /// The current lease, or a new one if that is lost.
    private synchronized CompletableFuture<KeptLease> lease() {
        var isLost =
                lease.isCompletedExceptionally()
                        || (lease.isDone() && lease.join().state() == LeaseState.LOST);
        if (isLost && !isClosed) {
            lease = keep();
        }
        return lease;
    }

    synchronized CompletableFuture<Void> put(String name, Bytes value) {
        var key = Bytes.of(name);
        var end = lease().thenCompose(kept -> client.asyncKeys().put(key, value, kept.id()));
        keys.put(key, new Write(key, value, end));
        return end.thenApply(done -> null);
    }

    synchronized CompletableFuture<Void> remove(String name) {
        keys.remove(Bytes.of(name));
        return client.asyncKeys().delete(KeyRange.of(name)).thenApply(done -> null);
    }

    /// Compares the keys with those of the lease, and corrects the cluster. Call it periodically,
    /// which also retries a repair that has failed, or has raced with a change.
    synchronized void repair() {
        if (isClosed || !repair.isDone()) {
            return;
        }
        var due = keys.values().stream().filter(write -> write.end.isDone()).toList();
        repair =
                lease().thenCompose(kept -> repair(kept.id(), due))
                        .exceptionally(failure -> {
                            LOG.warn("cannot check this node's keys: {}", failure.getMessage());
                            return null;
                        });
    }

    private CompletableFuture<Void> repair(long id, List<Write> due) {
        return client.asyncLeases()
                .status(id, true)
                .thenApply(status -> new HashSet<>(status.map(LeaseStatus::keys).orElse(List.of())))
                .thenCompose(stored -> correct(id, due, stored));
    }

    private synchronized CompletableFuture<Void> correct(
            long id, List<Write> due, Set<Bytes> stored) {
        var calls = new ArrayList<CompletableFuture<?>>();
        for (var write : due) {
            if (!isClosed && !stored.contains(write.key) && write.equals(keys.get(write.key))) {
                calls.add(client.asyncKeys().put(write.key, write.value, id));
            }
        }
        var isReturn = !calls.isEmpty();
        stored.removeAll(keys.keySet());
        stored.forEach(key -> calls.add(client.asyncKeys().delete(KeyRange.of(key))));
        var all = CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
        return isReturn ? all.thenRun(this::onReturn) : all;
    }

    private void onReturn() {
        LOG.warn(
                "this node's keys had expired or were deleted, so other nodes may have considered"
                        + " it down; it has re-registered");
        onReturn.run();
    }

    /// Deletes all keys at once.
    synchronized CompletableFuture<Void> close() {
        isClosed = true;
        return lease.thenCompose(kept -> {
            kept.stop();
            return client.asyncLeases().revoke(kept.id());
        });
    }
}
