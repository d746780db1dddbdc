package io.balsa.vertx;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// The ephemeral keys of a node: its registration and its subscriptions.
///
/// If their lease is lost, because the node was disconnected for too long, it rewrites them as soon
/// as it can.
final class NodeKeys {
    private static final Logger LOG = LoggerFactory.getLogger(NodeKeys.class);

    private final BalsaClient client;
    private final Duration ttl;
    private final Runnable onReturn;

    // The fields below are guarded by this. Keys are rewritten in their original order, so that
    // others learn the node's address before its subscriptions.
    private final Map<String, Bytes> keys = new LinkedHashMap<>();
    private CompletableFuture<KeptLease> lease;
    private boolean isClosed;

    /// @param ttl how long the keys outlive the process
    /// @param onReturn called after the node has re-registered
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
                                reregister();
                            }
                        });
    }

    synchronized CompletableFuture<Void> put(String key, Bytes value) {
        keys.put(key, value);
        return lease.thenCompose(kept -> write(key, value, kept.id())).thenApply(done -> null);
    }

    synchronized CompletableFuture<Void> remove(String key) {
        keys.remove(key);
        return client.asyncKeys().delete(KeyRange.of(key)).thenApply(done -> null);
    }

    private void reregister() {
        while (true) {
            try {
                if (!writeAgain()) {
                    return;
                }
                LOG.warn(
                        "this node's lease expired, so other nodes may have considered it"
                                + " down; it has re-registered");
                onReturn.run();
                return;
            } catch (CompletionException failure) {
                if (failure.getCause() instanceof CallFailure call
                        && call.reason() == FailureReason.CLOSED) {
                    return;
                }
                LOG.warn("this node cannot re-register yet: {}", failure.getMessage());
            }
        }
    }

    /// @return false if the node has left
    private boolean writeAgain() {
        var next = keep();
        var id = next.join().id();
        var writes = new ArrayList<CompletableFuture<?>>();
        synchronized (this) {
            if (isClosed) {
                writes.add(client.asyncLeases().revoke(id));
            } else {
                lease = next;
                keys.forEach((key, value) -> writes.add(write(key, value, id)));
            }
        }
        CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).join();
        return !isClosed();
    }

    private CompletableFuture<?> write(String key, Bytes value, long id) {
        return client.asyncKeys().put(Bytes.of(key), value, id);
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    /// Deletes all keys at once.
    CompletableFuture<Void> close() {
        CompletableFuture<KeptLease> last;
        synchronized (this) {
            isClosed = true;
            last = lease;
        }
        return last.thenCompose(kept -> {
            kept.stop();
            return client.asyncLeases().revoke(kept.id());
        });
    }
}
