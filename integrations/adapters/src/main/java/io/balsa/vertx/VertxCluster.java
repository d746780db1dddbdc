package io.balsa.vertx;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;
import io.balsa.client.recipes.HeldLock;
import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/// A Vert.x cluster manager backed by Balsa or etcd.
///
///     var manager = new VertxCluster(client, "shop/");
///     Vertx.builder().withClusterManager(manager).buildClustered()
///
/// Nodes, event bus subscriptions, maps, counters and locks are stored as keys. Vert.x allows
/// objects of any serializable class in its maps, so only mutually trusted applications may have
/// write access to the prefix.
public final class VertxCluster implements ClusterManager {
    /// Longer than an election takes.
    private static final Duration TTL = Duration.ofSeconds(15);

    private final BalsaClient client;
    private final KeyNames names;
    private final Duration ttl;
    private final String nodeId = UUID.randomUUID().toString();
    private final AtomicReference<NodeListener> nodeListener = new AtomicReference<>();
    private final Set<HeldLock> locks = ConcurrentHashMap.newKeySet();
    private @Nullable RegistrationListener registrationListener;
    private @Nullable Vertx vertx;
    private volatile @Nullable NodeInfo nodeInfo;
    private volatile @Nullable Joined joined;

    /// The node's state while it belongs to the cluster.
    private record Joined(
            NodeKeys keys, ClusterNodes nodes, Subscriptions subscriptions, long repairTimer) {}

    /// @param client must stay open as long as Vert.x; several nodes of a process can share one
    /// @param prefix the prefix of all keys of this Vert.x cluster
    public VertxCluster(BalsaClient client, String prefix) {
        this(client, prefix, TTL);
    }

    /// @param ttl the time until other nodes detect that this process has died
    public VertxCluster(BalsaClient client, String prefix, Duration ttl) {
        this.client = client;
        this.names = new KeyNames(prefix);
        this.ttl = ttl;
    }

    @Override
    public void init(Vertx vertx) {
        this.vertx = vertx;
    }

    private Vertx vertx() {
        if (vertx == null) {
            throw new IllegalStateException("Vert.x has not started this cluster manager");
        }
        return vertx;
    }

    private Joined joined() {
        var now = joined;
        if (now == null) {
            throw new IllegalStateException("this node does not belong to the cluster");
        }
        return now;
    }

    private static <T extends @Nullable Object> void forward(
            CompletableFuture<T> outcome, Completable<? super T> promise) {
        VertxResults.ignore(outcome.whenComplete(promise::complete));
    }

    private <T extends @Nullable Object> void blocking(Callable<T> work, Completable<T> promise) {
        vertx().executeBlocking(work, false).onComplete(promise);
    }

    @Override
    public void join(Completable<Void> promise) {
        blocking(
                () -> {
                    joined = join();
                    return null;
                },
                promise);
    }

    private Joined join() {
        var keys = new NodeKeys(client, ttl, this::onReturn);
        try {
            keys.put(names.nodes() + nodeId, Bytes.EMPTY).join();
            var recipes = client.recipes();
            return new Joined(
                    keys,
                    new ClusterNodes(names, nodeId, recipes.cache(names.nodes()), nodeListener),
                    new Subscriptions(
                            names, recipes.cache(names.subscriptions()), registrationListener),
                    vertx().setPeriodic(ttl.toMillis() / 3, timer -> keys.repair()));
        } catch (RuntimeException failure) {
            VertxResults.ignore(keys.close());
            throw failure;
        }
    }

    private void onReturn() {
        if (registrationListener != null) {
            registrationListener.registrationsLost();
        }
    }

    @Override
    public void leave(Completable<Void> promise) {
        var left = joined;
        joined = null;
        if (left == null) {
            promise.succeed();
            return;
        }
        vertx().cancelTimer(left.repairTimer);
        left.nodes.close();
        left.subscriptions.close();
        var releases = locks.stream().map(HeldLock::release).toArray(CompletableFuture[]::new);
        forward(
                CompletableFuture.allOf(releases)
                        .handle((done, lost) -> null)
                        .thenCompose(done -> left.keys.close()),
                promise);
    }

    /// Whether this node's copies of the other nodes and of their subscriptions are
    /// [current][io.balsa.client.recipes.LiveView#isCurrent]. Use it in a health check.
    public boolean isCurrent() {
        var now = joined;
        return now != null && now.nodes.isCurrent() && now.subscriptions.isCurrent();
    }

    @Override
    public boolean isActive() {
        return joined != null;
    }

    @Override
    public String getNodeId() {
        return nodeId;
    }

    @Override
    public List<String> getNodes() {
        return joined().nodes.ids();
    }

    @Override
    public void nodeListener(NodeListener listener) {
        nodeListener.set(listener);
    }

    @Override
    public void setNodeInfo(NodeInfo info, Completable<Void> promise) {
        nodeInfo = info;
        var buffer = Buffer.buffer();
        info.writeToBuffer(buffer);
        var value = Bytes.copyOf(buffer.getBytes());
        forward(joined().keys.put(names.nodes() + nodeId, value), promise);
    }

    @Override
    public @Nullable NodeInfo getNodeInfo() {
        return nodeInfo;
    }

    @Override
    public void getNodeInfo(String id, Completable<NodeInfo> promise) {
        forward(
                client.asyncKeys()
                        .get(names.nodes() + id)
                        .thenApply(keyValue -> info(id, keyValue)),
                promise);
    }

    private static NodeInfo info(String id, Optional<KeyValue> keyValue) {
        if (keyValue.isEmpty() || keyValue.get().value().isEmpty()) {
            throw new VertxException("no such node: " + id, true);
        }
        var info = new NodeInfo();
        info.readFromBuffer(0, Buffer.buffer(keyValue.get().value().toArray()));
        return info;
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        registrationListener = listener;
    }

    @Override
    public void addRegistration(
            String address, RegistrationInfo wanted, Completable<Void> promise) {
        var now = joined();
        if (wanted.localOnly()) {
            now.subscriptions.addLocal(address, wanted);
            promise.succeed();
            return;
        }
        var key = now.subscriptions.key(address, wanted);
        forward(
                now.keys
                        .put(key, Subscriptions.encode(wanted))
                        .whenComplete((done, failure) -> {
                            if (failure != null) { // Or a repair would write it after all.
                                VertxResults.ignore(now.keys.remove(key));
                            }
                        }),
                promise);
    }

    @Override
    public void removeRegistration(
            String address, RegistrationInfo wanted, Completable<Void> promise) {
        var now = joined();
        if (wanted.localOnly()) {
            now.subscriptions.removeLocal(address, wanted);
            promise.succeed();
            return;
        }
        forward(now.keys.remove(now.subscriptions.key(address, wanted)), promise);
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        var subscriptions = joined().subscriptions;
        blocking(() -> subscriptions.latest(address), promise);
    }

    private <K, V> KeysMap<K, V> entries(String name) {
        return new KeysMap<>(client.asyncKeys(), client.asyncLeases(), names.map(name));
    }

    @Override
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
        promise.succeed(new SharedMap<>(vertx(), entries(name)));
    }

    @Override
    public <K, V> Map<K, V> getSyncMap(String name) {
        return new BlockingMap<>(entries(name));
    }

    @Override
    public void getCounter(String name, Completable<Counter> promise) {
        var number = client.recipes().counter(names.counter(name));
        promise.succeed(new SharedCounter(vertx(), number));
    }

    @Override
    public void getLockWithTimeout(String name, long timeout, Completable<Lock> promise) {
        var lock = client.recipes().withTtl(ttl).lock(names.lock(name));
        forward(
                lock.tryAcquireAsync(Duration.ofMillis(timeout))
                        .thenApply(held -> lock(name, held)),
                promise);
    }

    private Lock lock(String name, Optional<HeldLock> held) {
        if (held.isEmpty()) {
            throw new VertxException("Timed out waiting to get lock " + name, true);
        }
        locks.add(held.get());
        if (joined == null) {
            release(held.get());
            throw new VertxException("Left the cluster while waiting for lock " + name, true);
        }
        return () -> release(held.get());
    }

    private void release(HeldLock held) {
        if (locks.remove(held)) {
            VertxResults.ignore(held.release());
        }
    }
}
