package io.balsa.raft.spi;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/// Client sessions with the outcomes of their commands, and the tombstones of evicted sessions
/// (Raft thesis §6.3). Part of a state machine, so not thread-safe.
///
/// [io.balsa.raft.ExactlyOnce] is built on this, and is all that most applications need. Use the
/// table itself to keep sessions in your own snapshot format, or under limits of your own, such as
/// one for each user. For each command:
///
/// 1. If it has an [#outcome], call [#use], and return that outcome.
/// 2. If it has a [#refusal], reject it.
/// 3. Otherwise apply it, [#remember] its outcome, and evict until the table is within your limits.
///
/// Of all copies of a command, at most one is applied, whatever has been evicted: see [Request].
/// When to evict is the caller's decision, which must be the same on all members. A *revision* is
/// any number that grows with each write, such as the index of its entry.
///
/// @param <K> the name of a session
/// @param <V> an outcome
public final class SessionTable<K, V> {
    private final String owner;
    private final Measure<K, V> measure;

    // These three are ordered from the least to the most recently used.
    private final SequencedMap<K, SessionState<K, V>> sessions = new LinkedHashMap<>();
    private final SequencedSet<SessionState<K, V>> withOutcomes = new LinkedHashSet<>();
    private final SequencedSet<K> tombstones = new LinkedHashSet<>();

    private Evicted evicted = Evicted.NOTHING;
    private long outcomeBytes;
    private long digest;

    /// The session of a command, and its place in it.
    public interface Request<K> {
        K session();

        /// The command's sequence number in its session.
        long serial();

        /// Whether to create the session if it is unknown.
        boolean opens();

        /// The outcomes of lower serials may be discarded.
        long acknowledgedBelow();

        /// A revision that the state had reached before the first copy was sent. It proves that the
        /// session is not an evicted one. With 0, the session leaves a tombstone instead.
        long seenRevision();
    }

    /// The cost and the digest of an outcome, which must be the same on all members.
    public interface Measure<K, V> {
        long bytes(V outcome);

        long hash(K session, long serial, V outcome);
    }

    /// Why a command is not applied. An earlier copy may have been.
    public enum Refusal {
        /// The session has not been opened, or may have been evicted.
        SESSION_UNKNOWN,

        /// The outcome of this serial was acknowledged or evicted.
        SERIAL_FORGOTTEN,

        /// A write without a [Request#seenRevision] cannot be told from a retry, because tombstones
        /// have been evicted.
        SESSION_NEEDS_REVISION
    }

    /// A point-in-time copy of a table.
    ///
    /// @param tombstones from oldest to newest
    /// @param sessions from least to most recently used
    public record Frozen<K, V>(
            String owner, Evicted evicted, List<K> tombstones, List<Saved<K, V>> sessions) {}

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
    public record Saved<K, V>(
            K name,
            Evicted beforeOpening,
            Writes writes,
            long floor,
            SortedMap<Long, V> outcomes) {}

    /// @param owner names the table among several
    public SessionTable(String owner, Measure<K, V> measure) {
        this.owner = owner;
        this.measure = measure;
    }

    /// Restores a table.
    public SessionTable(Frozen<K, V> frozen, Measure<K, V> measure) {
        this(frozen.owner(), measure);

        evicted = frozen.evicted();
        tombstones.addAll(frozen.tombstones());
        for (var each : frozen.sessions()) {
            var session = new SessionState<K, V>(each.name(), each.beforeOpening());
            session.writes = each.writes();
            session.floor = each.floor();
            sessions.put(session.name, session);
            each.outcomes().forEach((serial, outcome) -> remember(session, serial, outcome));
        }
    }

    /// A copy for a snapshot, which later commands do not change.
    public Frozen<K, V> freeze() {
        var frozen = sessions.values().stream().map(SessionState::freeze).toList();
        return new Frozen<>(owner, evicted, List.copyOf(tombstones), frozen);
    }

    public String owner() {
        return owner;
    }

    public long sessionCount() {
        return sessions.size();
    }

    public long tombstoneCount() {
        return tombstones.size();
    }

    public long outcomeBytes() {
        return outcomeBytes;
    }

    /// The sum of the hashes of all outcomes.
    public long digest() {
        return digest;
    }

    /// The stored outcome to a command, or null.
    public @Nullable V outcome(Request<K> request) {
        var session = sessions.get(request.session());
        return session == null ? null : session.outcomes.get(request.serial());
    }

    /// Why a command without a stored outcome must not be applied, or null.
    public @Nullable Refusal refusal(Request<K> request, boolean isWrite) {
        var session = sessions.get(request.session());
        if (session == null && (!request.opens() || tombstones.contains(request.session()))) {
            return Refusal.SESSION_UNKNOWN;
        }
        if (session != null && request.serial() < session.floor) {
            return Refusal.SERIAL_FORGOTTEN;
        }
        if (!isWrite) {
            return null;
        }
        var before = session == null ? evicted : session.beforeOpening;
        if (request.seenRevision() == 0) {
            return before.hasLostTombstones() ? Refusal.SESSION_NEEDS_REVISION : null;
        }
        return request.seenRevision() < before.revision() ? Refusal.SESSION_UNKNOWN : null;
    }

    /// Opens a session or marks it most recently used, and discards the outcomes that its client
    /// has acknowledged.
    private SessionState<K, V> open(Request<K> request) {
        var session =
                sessions.computeIfAbsent(
                        request.session(), name -> new SessionState<K, V>(name, evicted));
        sessions.putLast(session.name, session);
        forgetBelow(session, Math.min(request.acknowledgedBelow(), request.serial()));
        if (!session.outcomes.isEmpty()) {
            withOutcomes.addLast(session);
        }
        return session;
    }

    /// A retry counts as a use of its session.
    public void use(Request<K> request) {
        open(request);
    }

    /// Stores the outcome of a command that has been applied.
    ///
    /// @param revision that of the state after the command
    /// @param outcomesMax how many a session keeps
    public void remember(
            Request<K> request, boolean isWrite, V outcome, long revision, int outcomesMax) {
        var session = open(request);
        if (isWrite) {
            var needsTombstone = session.writes.needsTombstone() || request.seenRevision() == 0;
            session.writes = new Writes(revision, needsTombstone);
        }
        remember(session, request.serial(), outcome);
        if (session.outcomes.size() > outcomesMax) {
            forgetBelow(session, session.outcomes.firstKey() + 1);
        }
    }

    private void remember(SessionState<K, V> session, long serial, V outcome) {
        session.outcomes.put(serial, outcome);
        withOutcomes.addLast(session);
        var bytes = measure.bytes(outcome);
        session.outcomeBytes += bytes;
        outcomeBytes += bytes;
        digest += measure.hash(session.name, serial, outcome);
    }

    /// Raises the floor of a session.
    private void forgetBelow(SessionState<K, V> session, long serial) {
        session.floor = Math.max(session.floor, serial);
        while (!session.outcomes.isEmpty() && session.outcomes.firstKey() < session.floor) {
            var forgotten = session.outcomes.pollFirstEntry();
            var bytes = measure.bytes(forgotten.getValue());
            session.outcomeBytes -= bytes;
            outcomeBytes -= bytes;
            digest -= measure.hash(session.name, forgotten.getKey(), forgotten.getValue());
        }
        if (session.outcomes.isEmpty()) {
            withOutcomes.remove(session);
        }
    }

    /// Discards the oldest outcome of the least recently used session that has one.
    public void evictOutcome() {
        var session = withOutcomes.getFirst();
        forgetBelow(session, session.outcomes.firstKey() + 1);
    }

    /// Discards the oldest outcomes of the sessions that hold more than `shareBytes`, until the
    /// table holds at most `bytesMax`. It begins with the least recently used session, and leaves
    /// each its newest outcome. Takes time in proportion to the number of sessions.
    public void evictOutcomesBeyond(long shareBytes, long bytesMax) {
        for (var session : withOutcomes) { // None becomes empty, so the set does not change.
            while (outcomeBytes > bytesMax
                    && session.outcomeBytes > shareBytes
                    && session.outcomes.size() > 1) {
                forgetBelow(session, session.outcomes.firstKey() + 1);
            }
        }
    }

    /// Evicts the least recently used session, with its outcomes. There must be one.
    public void evictSession() {
        var session = sessions.pollFirstEntry().getValue();
        forgetBelow(session, Long.MAX_VALUE);
        var revision = Math.max(evicted.revision(), session.writes.lastRevision());
        evicted = new Evicted(revision, evicted.hasLostTombstones());
        if (session.writes.needsTombstone()) {
            tombstones.add(session.name);
        }
    }

    /// Discards the oldest tombstone. There must be one.
    public void evictTombstone() {
        tombstones.removeFirst();
        evicted = new Evicted(evicted.revision(), true);
    }

    /// The state of one session.
    private static final class SessionState<K, V> {
        final K name;

        /// An earlier session of the same name may be among these.
        final Evicted beforeOpening;

        final TreeMap<Long, V> outcomes = new TreeMap<>();
        long outcomeBytes;
        Writes writes = Writes.NONE;

        /// All outcomes below this serial have been discarded.
        long floor;

        SessionState(K name, Evicted beforeOpening) {
            this.name = name;
            this.beforeOpening = beforeOpening;
        }

        Saved<K, V> freeze() {
            return new Saved<>(name, beforeOpening, writes, floor, new TreeMap<>(outcomes));
        }
    }
}
