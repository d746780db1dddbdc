package io.balsa.server.kernel.watch;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// Counts watches, and rejects those over the [WatchLimits] or their owner's share of the [Ledger].
final class WatchBudget {
    private record Connection(Object owner, Object connection) {}

    private static final class Watches {
        final Reservation memory;
        int count;

        Watches(Reservation memory) {
            this.memory = memory;
        }
    }

    private final Ledger ledger;
    private volatile WatchLimits limits;
    private final Map<Object, Integer> ofOwners = new HashMap<>();
    private final Map<Connection, Watches> ofConnections = new HashMap<>();
    private long watches;

    WatchBudget(WatchLimits limits, Ledger ledger) {
        this.ledger = ledger;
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
        return ofOwners.size() > (ofOwners.containsKey(owner) ? 1 : 0);
    }

    /// Counts one more watch. Returns an error message if that exceeds a limit, otherwise null.
    @Nullable String add(Object owner, Object connection, WatchOptions options) {
        var key = new Connection(owner, connection);
        var others = requireNonNullElseGet(ofConnections.get(key), () -> none(owner));
        if (others.count >= limits.connectionWatchesMax()) {
            return "balsa: this connection has %d watches, and may not have more"
                    .formatted(others.count);
        }
        if (!others.memory.add(Watcher.bytes(options))) {
            return "balsa: "
                    + ledger.exceededBy("the watches")
                    + ": cancel some, or use another member";
        }
        others.count++;
        ofConnections.put(key, others);
        ofOwners.merge(owner, 1, Integer::sum);
        watches++;
        return null;
    }

    private Watches none(Object owner) {
        var call = new Classification(owner, true, Reserve.NONE);
        return new Watches(ledger.newPayer(call).budget(Account.WATCHES).reservation());
    }

    void remove(Object owner, Object connection, WatchOptions options) {
        var key = new Connection(owner, connection);
        var others = requireNonNull(ofConnections.get(key));
        others.memory.shrink(Watcher.bytes(options));
        if (--others.count == 0) {
            ofConnections.remove(key);
        }
        ofOwners.computeIfPresent(owner, (_, count) -> count == 1 ? null : count - 1);
        watches--;
    }
}
