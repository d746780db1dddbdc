package io.balsa.vertx;

import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;
import io.balsa.client.recipes.CachedPrefix;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// The event bus subscriptions by address. Cluster-wide subscriptions are keys, which this process
/// caches; local-only ones are kept in memory.
final class Subscriptions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final KeyNames names;
    private final CachedPrefix all;
    private final @Nullable RegistrationListener listener;
    private final Map<String, List<RegistrationInfo>> local = new ConcurrentHashMap<>();
    private Map<Bytes, KeyValue> known = Map.of();

    Subscriptions(KeyNames names, CachedPrefix all, @Nullable RegistrationListener listener) {
        this.names = names;
        this.all = all;
        this.listener = listener;
        all.onChange(this::compare);
    }

    String key(String address, RegistrationInfo wanted) {
        return "%s%s/%d".formatted(names.subscriptions(address), wanted.nodeId(), wanted.seq());
    }

    static Bytes encode(RegistrationInfo wanted) {
        var buffer = Buffer.buffer();
        wanted.writeToBuffer(buffer);
        return Bytes.copyOf(buffer.getBytes());
    }

    private static RegistrationInfo decode(KeyValue keyValue) {
        var wanted = new RegistrationInfo();
        wanted.readFromBuffer(0, Buffer.buffer(keyValue.value().toArray()));
        return wanted;
    }

    void addLocal(String address, RegistrationInfo wanted) {
        local.computeIfAbsent(address, any -> new CopyOnWriteArrayList<>()).add(wanted);
        notifyListener(address);
    }

    void removeLocal(String address, RegistrationInfo wanted) {
        local.computeIfPresent(
                address,
                (any, left) -> {
                    left.remove(wanted);
                    return left.isEmpty() ? null : left;
                });
        notifyListener(address);
    }

    /// The subscriptions to an address, including all made before this call. Blocks until the cache
    /// has them.
    List<RegistrationInfo> latest(String address) {
        if (!all.refresh(TIMEOUT)) {
            throw new IllegalStateException("timed out reading the subscriptions to " + address);
        }
        return known(address);
    }

    private List<RegistrationInfo> known(String address) {
        var found = new ArrayList<>(local.getOrDefault(address, List.of()));
        var prefix = Bytes.of(names.subscriptions(address));
        for (var keyValue : all.state().keyValues().tailMap(prefix).values()) {
            if (!keyValue.key().startsWith(prefix)) {
                break;
            }
            if (names.isOfNode(keyValue)) {
                found.add(decode(keyValue));
            }
        }
        return found;
    }

    private synchronized void compare(CachedPrefix.State now) {
        var changed = new TreeSet<String>();
        now.keyValues()
                .forEach((key, keyValue) -> {
                    if (!known.containsKey(key) && names.isOfNode(keyValue)) {
                        changed.add(names.address(keyValue.name()));
                    }
                });
        known.forEach((key, keyValue) -> {
            if (!now.keyValues().containsKey(key) && names.isOfNode(keyValue)) {
                changed.add(names.address(keyValue.name()));
            }
        });
        known = now.keyValues();
        changed.forEach(this::notifyListener);
    }

    /// A failure must not hide the other addresses of the same change.
    private void notifyListener(String address) {
        try {
            if (listener != null && listener.wantsUpdatesFor(address)) {
                listener.registrationsUpdated(new RegistrationUpdateEvent(address, known(address)));
            }
        } catch (RuntimeException failure) {
            LOG.warn("cannot update the subscriptions to {}", address, failure);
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
