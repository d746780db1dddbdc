package io.balsa.kv.store.session;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.session.SessionState.Evicted;
import io.balsa.kv.store.session.SessionState.Writes;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;

/// The sessions of one user, and the tombstones of those that were evicted.
final class OwnerSessions {
    final String owner;
    private final Bytes ownerBytes;

    // These three are ordered from the least to the most recently used.
    private final SequencedMap<Bytes, SessionState> sessions = new LinkedHashMap<>();
    private final SequencedSet<SessionState> withOutcomes = new LinkedHashSet<>();
    private final SequencedSet<Bytes> tombstones = new LinkedHashSet<>();

    private Evicted evicted = Evicted.NOTHING;
    private long outcomeBytes;
    private long digest;

    OwnerSessions(String owner) {
        this.owner = owner;
        this.ownerBytes = Bytes.of(owner);
    }

    OwnerSessions(Sessions.Frozen frozen) {
        this(frozen.owner());
        evicted = frozen.evicted();
        tombstones.addAll(frozen.tombstones());
        for (var each : frozen.sessions()) {
            var session = new SessionState(each.name(), each.beforeOpening());
            session.writes = each.writes();
            session.floor = each.floor();
            sessions.put(session.name, session);
            each.outcomes().forEach((serial, outcome) -> remember(session, serial, outcome));
        }
    }

    Sessions.Frozen freeze() {
        var frozen = sessions.values().stream().map(SessionState::freeze).toList();
        return new Sessions.Frozen(owner, evicted, List.copyOf(tombstones), frozen);
    }

    long sessionCount() {
        return sessions.size();
    }

    long tombstoneCount() {
        return tombstones.size();
    }

    long outcomeBytes() {
        return outcomeBytes;
    }

    long digest() {
        return digest;
    }

    /// The stored outcome to a command, or null.
    @Nullable Outcome outcome(SessionSerial serial) {
        var session = sessions.get(serial.session());
        return session == null ? null : session.outcomes.get(serial.serial());
    }

    /// Why a command without a stored outcome must not be applied, or null.
    @Nullable Problem problem(SessionSerial serial, boolean isWrite) {
        var session = sessions.get(serial.session());
        if (session == null && (!serial.opens() || tombstones.contains(serial.session()))) {
            return Problem.SESSION_UNKNOWN;
        }
        if (session != null && serial.serial() < session.floor) {
            return Problem.SERIAL_FORGOTTEN;
        }
        if (!isWrite) {
            return null;
        }
        var before = session == null ? evicted : session.beforeOpening;
        if (serial.seenRevision() == 0) {
            return before.hasLostTombstones() ? Problem.SESSION_NEEDS_REVISION : null;
        }
        return serial.seenRevision() < before.revision() ? Problem.SESSION_UNKNOWN : null;
    }

    /// Opens a session or marks it most recently used, and discards the outcomes that its client
    /// has acknowledged.
    SessionState use(SessionSerial serial) {
        var session =
                sessions.computeIfAbsent(serial.session(), name -> new SessionState(name, evicted));
        sessions.putLast(session.name, session);
        forgetBelow(session, Math.min(serial.acknowledgedBelow(), serial.serial()));
        if (!session.outcomes.isEmpty()) {
            withOutcomes.addLast(session);
        }
        return session;
    }

    void recordWrite(SessionState session, SessionSerial serial, long revision) {
        var needsTombstone = session.writes.needsTombstone() || serial.seenRevision() == 0;
        session.writes = new Writes(revision, needsTombstone);
    }

    void remember(SessionState session, long serial, Outcome outcome) {
        session.outcomes.put(serial, outcome);
        withOutcomes.addLast(session);
        outcomeBytes += outcome.heapBytes();
        digest += hash(session, serial, outcome);
    }

    /// Raises the floor of a session.
    void forgetBelow(SessionState session, long serial) {
        session.floor = Math.max(session.floor, serial);
        while (!session.outcomes.isEmpty() && session.outcomes.firstKey() < session.floor) {
            var forgotten = session.outcomes.pollFirstEntry();
            outcomeBytes -= forgotten.getValue().heapBytes();
            digest -= hash(session, forgotten.getKey(), forgotten.getValue());
        }
        if (session.outcomes.isEmpty()) {
            withOutcomes.remove(session);
        }
    }

    private long hash(SessionState session, long serial, Outcome outcome) {
        return StateHash.mix(
                StateHash.of(ownerBytes, StateHash.of(session.name, serial)), outcome.digest());
    }

    /// Discards the oldest outcome of the least recently used session that has one.
    void evictOutcome() {
        var session = withOutcomes.getFirst();
        forgetBelow(session, session.outcomes.firstKey() + 1);
    }

    void evictSession() {
        var session = sessions.pollFirstEntry().getValue();
        forgetBelow(session, Long.MAX_VALUE);
        var revision = Math.max(evicted.revision(), session.writes.lastRevision());
        evicted = new Evicted(revision, evicted.hasLostTombstones());
        if (session.writes.needsTombstone()) {
            tombstones.add(session.name);
        }
    }

    void evictTombstone() {
        tombstones.removeFirst();
        evicted = new Evicted(evicted.revision(), true);
    }
}
