package io.balsa.server.service.watch;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// Counts watches, and rejects those over the [WatchLimits].
///
/// An owner may never hold more memory than remains free. So one owner gets up to half, and leaves
/// the others at least as much as it has taken.
final class WatchBudget {
    private record Connection(Object owner, Object connection) {}

    private volatile WatchLimits limits;
    private final Map<Object, Long> bytesOfOwners = new HashMap<>();
    private final Map<Connection, Integer> ofConnections = new HashMap<>();
    private long bytes;
    private long watches;

    WatchBudget(WatchLimits limits) {
        this.limits = limits;
    }

    /// Changes the limits for later watches. Any thread may call it.
    void reload(WatchLimits changed) {
        limits = changed;
    }

    long watches() {
        return watches;
    }

    /// Whether any other owner has a watch.
    boolean hasOthersThan(Object owner) {
        return bytesOfOwners.size() > (bytesOfOwners.containsKey(owner) ? 1 : 0);
    }

    /// Counts one more watch. Returns an error message if that exceeds a limit, otherwise null.
    @Nullable String add(Object owner, Object connection, WatchOptions options) {
        var more = Watcher.bytes(options);
        var held = bytesOfOwners.getOrDefault(owner, 0L) + more;
        if (held > limits.heapBytesMax() - bytes - more) {
            return "balsa: the watches of this client would use more than its share of %d bytes"
                            .formatted(limits.heapBytesMax())
                    + " (limits.watch_heap_percent): cancel some, or use another member";
        }
        var key = new Connection(owner, connection);
        var others = ofConnections.getOrDefault(key, 0);
        if (others >= limits.connectionWatchesMax()) {
            return "balsa: this connection has %d watches, and may not have more".formatted(others)
                    + " (limits.watches_per_connection_max)";
        }
        ofConnections.put(key, others + 1);
        bytesOfOwners.put(owner, held);
        bytes += more;
        watches++;
        return null;
    }

    void remove(Object owner, Object connection, WatchOptions options) {
        var less = Watcher.bytes(options);
        ofConnections.computeIfPresent(
                new Connection(owner, connection), (_, count) -> count == 1 ? null : count - 1);
        bytesOfOwners.computeIfPresent(owner, (_, held) -> held == less ? null : held - less);
        bytes -= less;
        watches--;
    }
}
