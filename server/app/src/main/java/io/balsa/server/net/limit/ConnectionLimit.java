package io.balsa.server.net.limit;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/// Limits the number of connections, so that no client can lock others out. Thread-safe.
///
/// A connection that has sent a trusted request is *protected*: it is never displaced. At most
/// seven eighths of the limit are protected. Beyond that, an owner can only take over the
/// protection of the newest connection of the owner with the most connections.
///
/// At the limit, a new connection displaces the oldest unprotected one of the address or owner with
/// the most unprotected connections. Because an eighth is always unprotected, a new client has time
/// for its first request even during a connection flood from the same address.
public final class ConnectionLimit {
    // Guarded by this.
    private int connectionsMax;
    private final Groups protectedSlots = new Groups();
    private final Groups unprotectedSlots = new Groups();

    /// The slot of one connection.
    public static final class Slot {
        private final Runnable close;
        private volatile boolean isProtected;

        /// Null once the connection has ended or was displaced.
        private @Nullable Group group;

        private Slot(Runnable close) {
            this.close = close;
        }
    }

    /// Distinguishes an owner from an address that equals it.
    private record Trusted(Object owner) {}

    public ConnectionLimit(int connectionsMax) {
        this.connectionsMax = connectionsMax;
    }

    /// Admits a new connection.
    ///
    /// @param close is called, on any thread, if the connection is displaced later
    /// @return null if all connections are protected, which needs a limit below eight
    public @Nullable Slot admit(Object address, Runnable close) {
        var slot = new Slot(close);
        Slot displaced = null;
        synchronized (this) {
            if (protectedSlots.size + unprotectedSlots.size >= connectionsMax) {
                if (unprotectedSlots.size == 0) {
                    return null;
                }
                displaced = unprotectedSlots.largest().slots.getFirst();
                unprotectedSlots.remove(displaced);
            }
            unprotectedSlots.add(address, slot);
        }
        if (displaced != null) {
            displaced.close.run();
        }
        return slot;
    }

    /// Changes the limit, and displaces the connections beyond it, so that new clients still get
    /// in.
    public void resize(int max) {
        var displaced = new ArrayList<Slot>();
        synchronized (this) {
            connectionsMax = max;
            while (protectedSlots.size > max - max / 8) {
                demoteFrom(protectedSlots.largest());
            }
            while (protectedSlots.size + unprotectedSlots.size > max) {
                displaced.add(unprotectedSlots.largest().slots.getFirst());
                unprotectedSlots.remove(displaced.getLast());
            }
        }
        displaced.forEach(slot -> slot.close.run());
    }

    /// The connection has sent a trusted request.
    public void trust(Slot slot, Object owner) {
        if (!slot.isProtected) {
            protect(slot, new Trusted(owner));
        }
    }

    /// The connection has ended.
    public synchronized void release(Slot slot) {
        (slot.isProtected ? protectedSlots : unprotectedSlots).remove(slot);
    }

    private synchronized void protect(Slot slot, Trusted owner) {
        if (slot.group == null || slot.isProtected) {
            return;
        }
        unprotectedSlots.remove(slot);
        if (protectedSlots.size >= connectionsMax - connectionsMax / 8) {
            var largest = protectedSlots.largest();
            if (largest.slots.size() <= protectedSlots.sizeOf(owner) + 1) {
                unprotectedSlots.add(owner, slot);
                return;
            }
            demoteFrom(largest);
        }
        protectedSlots.add(owner, slot);
        slot.isProtected = true;
    }

    private void demoteFrom(Group group) {
        var demoted = group.slots.getLast();
        protectedSlots.remove(demoted);
        demoted.isProtected = false;
        unprotectedSlots.add(group.key, demoted);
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

        int sizeOf(Object key) {
            var group = byKey.get(key);
            return group == null ? 0 : group.slots.size();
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
