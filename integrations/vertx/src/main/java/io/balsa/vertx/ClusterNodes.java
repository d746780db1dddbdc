package io.balsa.vertx;

import io.balsa.client.recipes.CachedPrefix;
import io.vertx.core.spi.cluster.NodeListener;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/// The locally cached list of the Vert.x cluster's nodes.
final class ClusterNodes implements AutoCloseable {
    private final int prefixLength;
    private final String self;
    private final CachedPrefix all;
    private final AtomicReference<NodeListener> listener;
    private Set<String> known;

    ClusterNodes(
            KeyNames names, String self, CachedPrefix all, AtomicReference<NodeListener> listener) {
        this.prefixLength = names.nodes().length();
        this.self = self;
        this.all = all;
        this.listener = listener;
        this.known = ids(all.state());
        all.onChange(this::compare);
    }

    private Set<String> ids(CachedPrefix.State state) {
        var ids = new TreeSet<String>();
        state.keyValues()
                .values()
                .forEach(keyValue -> ids.add(keyValue.name().substring(prefixLength)));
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
                .forEach(current::nodeAdded);
        before.stream()
                .filter(id -> !now.contains(id) && !id.equals(self))
                .forEach(current::nodeLeft);
    }

    @Override
    public void close() {
        all.close();
    }
}
