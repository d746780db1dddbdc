package io.balsa.raft.node.session;

import java.util.SortedMap;
import java.util.TreeMap;

/// The state of one session. Only its [SessionTable] changes it.
public final class SessionState<K, V> {
    /// What had been evicted of a table at some point.
    ///
    /// @param revision no evicted session had a write after this revision
    /// @param hasLostTombstones the names of some evicted sessions are no longer known
    public record Evicted(long revision, boolean hasLostTombstones) {
        static final Evicted NOTHING = new Evicted(0, false);
    }

    /// What must be retained about a session's writes when it is evicted.
    ///
    /// @param lastRevision the revision after the last write
    /// @param needsTombstone one of them had no `seenRevision`
    public record Writes(long lastRevision, boolean needsTombstone) {
        static final Writes NONE = new Writes(0, false);
    }

    /// A point-in-time copy of a session.
    public record Frozen<K, V>(
            K name,
            Evicted beforeOpening,
            Writes writes,
            long floor,
            SortedMap<Long, V> outcomes) {}

    final K name;

    /// An earlier session of the same name may be among these.
    final Evicted beforeOpening;

    final TreeMap<Long, V> outcomes = new TreeMap<>();
    Writes writes = Writes.NONE;

    /// All outcomes below this serial have been discarded.
    long floor;

    SessionState(K name, Evicted beforeOpening) {
        this.name = name;
        this.beforeOpening = beforeOpening;
    }

    Frozen<K, V> freeze() {
        return new Frozen<>(name, beforeOpening, writes, floor, new TreeMap<>(outcomes));
    }
}
