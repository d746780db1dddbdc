package io.balsa.server.kernel.watch;

import static io.balsa.base.check.Check.check;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.kernel.watch.JobStack.Job;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Watches of one owner that have reached the same revision, indexed by their keys.
final class WatcherGroup {
    /// Bounds the cost of [#mayWantPrevious].
    private static final int RANGES_MAX = 32;

    /// The next revision to read.
    long next;

    private final SequencedMap<Bytes, WatcherList> ofKeys = new LinkedHashMap<>();
    private final RangeTree<WatcherList> ofRanges;
    private int size;
    private int withPrevious;
    private long additions;

    WatcherGroup(long next, RandomGenerator random) {
        this.next = next;
        this.ofRanges = new RangeTree<>(random);
    }

    boolean isEmpty() {
        return size == 0;
    }

    /// Whether any of its watches gets previous key-values.
    boolean wantsPrevious() {
        return withPrevious > 0;
    }

    /// False if no watch of `key` gets previous key-values.
    boolean mayWantPrevious(Bytes key) {
        var ofKey = ofKey(key);
        if (ofKey != null && ofKey.wantsPrevious()) {
            return true;
        }
        var range = nextRange(key, null);
        for (var i = 0; i < RANGES_MAX && range != null && !range.value().wantsPrevious(); i++) {
            range = nextRange(key, range.keys());
        }
        return range != null;
    }

    /// How many watches have ever joined.
    long additions() {
        return additions;
    }

    void add(Watcher watcher) {
        check(watcher.group == null, "a watch is in at most one group");
        var keys = watcher.options().keys();
        if (keys.isSingle()) {
            ofKeys.computeIfAbsent(keys.key(), _ -> new WatcherList()).add(watcher);
        } else {
            ofRanges.computeIfAbsent(keys, WatcherList::new).add(watcher);
        }
        watcher.group = this;
        size++;
        additions++;
        withPrevious += watcher.options().previous() ? 1 : 0;
    }

    /// Removes a watch that is in this group, and stores in it the next revision to read.
    void remove(Watcher watcher) {
        check(equals(watcher.group), "a watch leaves only the group that it is in");
        var keys = watcher.options().keys();
        if (keys.isSingle()) {
            ofKeys.computeIfPresent(
                    keys.key(), (_, list) -> removeEmpties(watcher, list) ? null : list);
        } else {
            ofRanges.removeIf(keys, list -> removeEmpties(watcher, list));
        }
        watcher.next = Math.max(watcher.next, next);
        watcher.group = null;
        size--;
        withPrevious -= watcher.options().previous() ? 1 : 0;
    }

    /// Removes a watch from its list, and says whether that is empty now.
    private static boolean removeEmpties(Watcher watcher, WatcherList list) {
        list.remove(watcher);
        return list.isEmpty();
    }

    /// Removes any watch and returns it, or null if there is none.
    @Nullable Watcher poll() {
        var list = ofKeys.isEmpty() ? ofRanges.any() : ofKeys.firstEntry().getValue();
        var watcher = list == null ? null : list.first();
        if (watcher != null) {
            remove(watcher);
        }
        return watcher;
    }

    /// The watches of exactly this key.
    @Nullable WatcherList ofKey(Bytes key) {
        return ofKeys.isEmpty() ? null : ofKeys.get(key);
    }

    /// See [RangeTree#next].
    RangeTree.@Nullable Entry<WatcherList> nextRange(Bytes key, @Nullable KeyRange after) {
        return ofRanges.next(key, after);
    }

    /// The number of watches of a key. Stops counting when there are `enough`.
    long count(Bytes key, long enough) {
        var ofKey = ofKey(key);
        var count = new long[] {ofKey == null ? 0 : ofKey.size()};
        ofRanges.visit(
                key,
                list -> {
                    count[0] += list.size();
                    return count[0] >= enough;
                });
        return count[0];
    }

    /// The watches of a group that have the same keys: an intrusive linked list, to save memory.
    static final class WatcherList {
        private @Nullable Watcher first;
        private int size;
        private int withPrevious;

        void add(Watcher watcher) {
            watcher.following = first;
            if (first != null) {
                first.preceding = watcher;
            }
            first = watcher;
            size++;
            withPrevious += watcher.options().previous() ? 1 : 0;
        }

        void remove(Watcher watcher) {
            if (watcher.preceding == null) {
                first = watcher.following;
            } else {
                watcher.preceding.following = watcher.following;
            }
            if (watcher.following != null) {
                watcher.following.preceding = watcher.preceding;
            }
            watcher.following = null;
            watcher.preceding = null;
            size--;
            withPrevious -= watcher.options().previous() ? 1 : 0;
        }

        int size() {
            return size;
        }

        boolean isEmpty() {
            return first == null;
        }

        boolean wantsPrevious() {
            return withPrevious > 0;
        }

        @Nullable Watcher first() {
            return first;
        }

        /// A job that calls `action` for one watch in each step. The action may remove that watch.
        Job forEach(Consumer<Watcher> action) {
            return new Job() {
                private @Nullable Watcher next = first;

                @Override
                public boolean step() {
                    var watcher = next;
                    if (watcher != null) {
                        next = watcher.following;
                        action.accept(watcher);
                    }
                    return next != null;
                }
            };
        }
    }
}
