package io.balsa.server.kernel.request.admission;

import io.balsa.base.text.RateLimitedLog;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/// Limits the number of connections, so that no client can lock others out. Thread-safe.
///
/// As in a [io.balsa.server.kernel.request.admission.FairQueue], the newcomer is admitted, and the
/// client with the most yields: an owner its newest connection, an address without a trusted
/// request its oldest. Such addresses yield first, as long as they have an eighth of the limit
/// together. So they take no more than that from the owners, and a new client has time for its
/// first request even during a flood from its own address.
public final class ConnectionLimit {
    private static final int UNTRUSTED_DIVISOR = 8;

    private final RateLimitedLog log =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(ConnectionLimit.class));

    // Guarded by this.
    private int connectionsMax;
    private final Groups owners = new Groups();
    private final Groups addresses = new Groups();

    /// The slot of one connection.
    public static final class Slot {
        private final Runnable close;
        private volatile boolean isTrusted;

        /// Null once the connection has ended or was displaced.
        private @Nullable Group group;

        private Slot(Runnable close) {
            this.close = close;
        }
    }

    public ConnectionLimit(int connectionsMax) {
        this.connectionsMax = connectionsMax;
    }

    /// Admits a new connection.
    ///
    /// @param close is called, on any thread, if the connection is displaced later
    public Slot admit(Object address, Runnable close) {
        var slot = new Slot(close);
        List<Slot> displaced;
        synchronized (this) {
            displaced = displaceBeyond(connectionsMax - 1);
            addresses.add(address, slot);
        }
        close(displaced);
        return slot;
    }

    /// Changes the limit, and displaces the connections beyond it.
    public void resize(int max) {
        List<Slot> displaced;
        synchronized (this) {
            connectionsMax = max;
            displaced = displaceBeyond(max);
        }
        close(displaced);
    }

    private List<Slot> displaceBeyond(int max) {
        var displaced = new ArrayList<Slot>(0);
        while (owners.size + addresses.size > max) {
            displaced.add(
                    addresses.size >= Math.max(1, connectionsMax / UNTRUSTED_DIVISOR)
                            ? addresses.largest().slots.getFirst()
                            : owners.largest().slots.getLast());
            release(displaced.getLast());
        }
        return displaced;
    }

    private void close(List<Slot> displaced) {
        for (var slot : displaced) {
            log.warn(
                    "displaced",
                    "limits.connections_max is reached, so a connection of the client with the"
                            + " most was closed: raise it, or the heap if it is not set");
            slot.close.run();
        }
    }

    /// The connection has sent a trusted request. Only the first one counts.
    public void trust(Slot slot, Object owner) {
        if (slot.isTrusted) {
            return;
        }
        synchronized (this) {
            if (slot.group != null) {
                release(slot);
                owners.add(owner, slot);
            }
            slot.isTrusted = true;
        }
    }

    /// The connection has ended.
    public synchronized void release(Slot slot) {
        (slot.isTrusted ? owners : addresses).remove(slot);
    }

    /// The connections of one address or owner, oldest first.
    private static final class Group {
        final Object key;
        final long number;
        final SequencedSet<Slot> slots = new LinkedHashSet<>();

        Group(Object key, long number) {
            this.key = key;
            this.number = number;
        }
    }

    private static final class Groups {
        private final Map<Object, Group> byKey = new HashMap<>();

        /// Largest first; ties are broken by age.
        private final NavigableSet<Group> bySize =
                new TreeSet<>(
                        Comparator.<Group>comparingInt(group -> -group.slots.size())
                                .thenComparingLong(group -> group.number));

        private long created;
        int size;

        Group largest() {
            return bySize.first();
        }

        void add(Object key, Slot slot) {
            var group = byKey.computeIfAbsent(key, _ -> new Group(key, created++));
            bySize.remove(group);
            group.slots.add(slot);
            bySize.add(group);
            slot.group = group;
            size++;
        }

        void remove(Slot slot) {
            var group = slot.group;
            if (group == null) {
                return;
            }
            bySize.remove(group);
            group.slots.remove(slot);
            if (group.slots.isEmpty()) {
                byKey.remove(group.key);
            } else {
                bySize.add(group);
            }
            slot.group = null;
            size--;
        }
    }
}
