package io.balsa.server.kernel.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.mvcc.KeyChangeLog;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The owners that are waiting for changes. It reads the log once for all of them, so a change
/// costs nothing for an owner that watches other keys.
///
/// An owner is indexed by a single range that spans all its watches, so no owner can make this
/// shared lookup expensive.
final class IdleOwners {
    /// About how many changes one step reads.
    private static final int STEP_CHANGES = 64;

    private final KeyChangeLog log;
    private final Consumer<WatchOwner> onChange;
    private final RangeTree<Set<WatchOwner>> byKeys;
    private final Map<WatchOwner, KeyRange> keysOf = new LinkedHashMap<>();

    /// No idle owner has a change to send before this revision.
    private long next;

    /// @param onChange receives an owner that is no longer idle
    IdleOwners(KeyChangeLog log, RandomGenerator random, Consumer<WatchOwner> onChange) {
        this.log = log;
        this.byKeys = new RangeTree<>(random);
        this.onChange = onChange;
    }

    boolean isEmpty() {
        return keysOf.isEmpty();
    }

    /// Adds an owner that has sent all changes.
    void add(WatchOwner owner, KeyRange keys) {
        var first = owner.dispatcher.revision() + 1;
        next = isEmpty() ? first : Math.min(next, first);
        keysOf.put(owner, keys);
        byKeys.computeIfAbsent(keys, LinkedHashSet::new).add(owner);
    }

    /// Removes an owner if it is idle, and advances it past the changes that did not match it.
    void remove(WatchOwner owner) {
        var keys = keysOf.remove(owner);
        if (keys != null) {
            byKeys.removeIf(keys, owners -> owners.remove(owner) && owners.isEmpty());
            owner.dispatcher.skipTo(next);
        }
    }

    boolean hasWork() {
        return !isEmpty() && next <= log.lastRevision();
    }

    /// Reads the next changes, and wakes the owners that they may match. Changes that are not in
    /// memory wake all that may need them, because each owner reads the disk at its own expense.
    void step() {
        var last = log.lastRevision();
        var revisions = log.sinceIfInMemory(next, STEP_CHANGES);
        if (revisions == null) {
            skipIfLarge();
            return;
        }
        if (revisions.isEmpty()) { // The first revision has no changes.
            next = Math.max(next, last + 1);
        }
        for (var changes : revisions) {
            changes.list().forEach(change -> wake(change.key()));
            next = changes.revision() + 1;
        }
    }

    private void skipIfLarge() {
        var bounds = log.boundsIfLarge(next);
        if (bounds == null) {
            wakeAll();
            return;
        }
        keysOf.entrySet().stream()
                .filter(each -> bounds.overlaps(each.getValue()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::wake);
        next++;
    }

    private void wakeAll() {
        List.copyOf(keysOf.keySet()).forEach(this::wake);
    }

    private void wake(Bytes key) {
        for (var found = byKeys.next(key, null); found != null; found = byKeys.next(key, null)) {
            List.copyOf(found.value()).forEach(this::wake);
        }
    }

    private void wake(WatchOwner owner) {
        remove(owner);
        onChange.accept(owner);
    }
}
