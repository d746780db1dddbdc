package io.balsa.vertx;

import io.balsa.client.recipes.CachedPrefix;
import io.vertx.core.spi.cluster.NodeListener;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// The locally cached list of the Vert.x cluster's nodes.
final class ClusterNodes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNodes.class);

    private final KeyNames names;
    private final String self;
    private final CachedPrefix all;
    private final AtomicReference<NodeListener> listener;
    private Set<String> known;

    ClusterNodes(
            KeyNames names, String self, CachedPrefix all, AtomicReference<NodeListener> listener) {
        this.names = names;
        this.self = self;
        this.all = all;
        this.listener = listener;
        this.known = ids(all.state());
        all.onChange(this::compare);
    }

    private Set<String> ids(CachedPrefix.State state) {
        var ids = new TreeSet<String>();
        state.keyValues().values().stream()
                .filter(names::isOfNode)
                .forEach(keyValue -> ids.add(keyValue.name().substring(names.nodes().length())));
        return ids;
    }

    List<String> ids() {
        return List.copyOf(ids(all.state()));
    }

    private synchronized void compare(CachedPrefix.State state) {
        var now = ids(state);
        var before = known;
        known = now;
        var current = listener.get();
        if (current == null) {
            return;
        }
        now.stream()
                .filter(id -> !before.contains(id) && !id.equals(self))
                .forEach(id -> call(current::nodeAdded, id));
        before.stream()
                .filter(id -> !now.contains(id) && !id.equals(self))
                .forEach(id -> call(current::nodeLeft, id));
    }

    /// A failure must not hide the other nodes of the same change.
    private static void call(Consumer<String> listener, String id) {
        try {
            listener.accept(id);
        } catch (RuntimeException failure) {
            LOG.warn("the listener for node {} failed", id, failure);
        }
    }

    boolean isCurrent() {
        return all.isCurrent();
    }

    @Override
    public void close() {
        all.close();
    }
}
