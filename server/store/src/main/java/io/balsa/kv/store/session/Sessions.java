package io.balsa.kv.store.session;

import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.mvcc.StateChecksum;
import io.balsa.raft.spi.SessionTable;
import io.balsa.raft.spi.SessionTable.Refusal;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Stores outcomes, so that a retried command is not applied twice. [SessionSerial] states the
/// guarantee.
///
/// Sessions belong to an owner: a user name, or [#EVERYONE] without authentication. Sessions,
/// outcome bytes and tombstones each have a store-wide limit. When one is exceeded, the store
/// evicts from the owner that holds the most, so each of n owners is guaranteed 1/n of every limit.
///
/// Eviction depends only on the order of the log.
public final class Sessions {
    /// What has been evicted of this owner counts as evicted of all the others too.
    public static final String EVERYONE = "";

    private final SessionLimits limits;
    private final SortedMap<String, SessionTable<Bytes, Outcome>> owners = new TreeMap<>();

    /// In this order, because the eviction of a session frees bytes and may add a tombstone.
    private final List<Pool> pools;

    private long digest;

    public Sessions(SessionLimits limits) {
        this.limits = limits;
        var count = limits.sessionsMax();
        var bytes = limits.outcomeBytesMax();
        this.pools =
                List.of(
                        new Pool(count, SessionTable::sessionCount, SessionTable::evictSession),
                        new Pool(bytes, SessionTable::outcomeBytes, SessionTable::evictOutcome),
                        new Pool(
                                count, SessionTable::tombstoneCount, SessionTable::evictTombstone));
    }

    /// The outcome of an earlier copy of a command, or null. A retry counts as a use of its
    /// session.
    public @Nullable Outcome retry(String owner, SessionSerial serial) {
        var own = sessionsOf(owner);
        var first = own.outcome(serial);
        if (first != null) {
            change(own, () -> own.use(serial));
        }
        return first;
    }

    /// Why a command that has no outcome must not be applied, or null.
    public @Nullable Problem problem(String owner, SessionSerial serial, boolean isWrite) {
        var invalid = CommandRules.problem(serial);
        if (invalid != null) {
            return invalid;
        }
        return switch (refusal(owner, serial, isWrite)) {
            case null -> null;
            case SESSION_UNKNOWN -> Problem.SESSION_UNKNOWN;
            case SERIAL_FORGOTTEN -> Problem.SERIAL_FORGOTTEN;
            case SESSION_NEEDS_REVISION -> Problem.SESSION_NEEDS_REVISION;
        };
    }

    /// Whether a command would be applied. Changes nothing.
    public boolean isNew(String owner, Execute command) {
        var serial = command.sessionSerial();
        if (serial == null) {
            return true;
        }
        var isWrite = !command.operation().isReadOnly();
        return sessionsOf(owner).outcome(serial) == null && refusal(owner, serial, isWrite) == null;
    }

    private @Nullable Refusal refusal(String owner, SessionSerial serial, boolean isWrite) {
        var refusal = sessionsOf(owner).refusal(serial, isWrite);
        var shared = owner.equals(EVERYONE) ? null : owners.get(EVERYONE);
        if (refusal != null || shared == null) {
            return refusal;
        }
        return shared.refusal(
                new SessionSerial(
                        serial.session(), serial.serial(), true, 0, serial.seenRevision()),
                isWrite);
    }

    /// Stores the outcome of a command that has been applied.
    ///
    /// @param revision the store's revision after the command
    public void remember(
            String owner, SessionSerial serial, boolean isWrite, Outcome outcome, long revision) {
        var own = sessionsOf(owner);
        change(own, () -> own.remember(serial, isWrite, outcome, revision, limits.outcomesMax()));
        enforceLimits();
    }

    /// Evicts all sessions, as if they had been [#EVERYONE]'s. When authentication is enabled or
    /// disabled, the next copy of a command comes from another owner than the first.
    public void evictAll() {
        var revision = 0L;
        var hasLostTombstones = false;
        var tombstones = new ArrayList<Bytes>();
        for (var own : List.copyOf(owners.values())) {
            remove(own);
            while (own.sessionCount() > 0) {
                own.evictSession();
            }
            var rest = own.freeze();
            revision = Math.max(revision, rest.evicted().revision());
            hasLostTombstones |= rest.evicted().hasLostTombstones();
            tombstones.addAll(rest.tombstones());
        }
        var evicted = new SessionTable.Evicted(revision, hasLostTombstones);
        restore(List.of(new SessionTable.Frozen<>(EVERYONE, evicted, tombstones, List.of())));
        enforceLimits();
    }

    private void enforceLimits() {
        for (var pool : pools) {
            while (pool.total > pool.limit) {
                var largest = pool.holders.last();
                change(largest, () -> pool.eviction.accept(largest));
            }
        }
    }

    private SessionTable<Bytes, Outcome> sessionsOf(String owner) {
        var known = owners.get(owner);
        return known == null ? new SessionTable<>(owner, new Measure(owner)) : known;
    }

    /// Changes the sessions of an owner, and keeps the totals and rankings up to date.
    private void change(SessionTable<Bytes, Outcome> own, Runnable change) {
        remove(own);
        change.run();
        add(own);
    }

    private void add(SessionTable<Bytes, Outcome> own) {
        owners.put(own.owner(), own);
        digest += own.digest();
        pools.forEach(pool -> pool.add(own));
    }

    private void remove(SessionTable<Bytes, Outcome> own) {
        if (owners.remove(own.owner()) != null) {
            digest -= own.digest();
            pools.forEach(pool -> pool.remove(own));
        }
    }

    /// Drops the sessions of deleted users, so that a later user of the same name does not get
    /// their outcomes.
    public void retainUsers(Predicate<String> exists) {
        owners.values().stream()
                .filter(own -> !own.owner().equals(EVERYONE) && !exists.test(own.owner()))
                .toList()
                .forEach(this::remove);
    }

    /// The sessions of all owners, ordered by name.
    public List<SessionTable.Frozen<Bytes, Outcome>> freeze() {
        return owners.values().stream().map(SessionTable::freeze).toList();
    }

    /// Replaces all sessions with `frozen`.
    public void restore(List<SessionTable.Frozen<Bytes, Outcome>> frozen) {
        List.copyOf(owners.values()).forEach(this::remove);
        frozen.forEach(each -> add(new SessionTable<>(each, new Measure(each.owner()))));
    }

    /// A digest of the stored outcomes. O(1).
    public long digest() {
        return digest;
    }

    public void digest(StateChecksum digest) {
        digest.number(owners.size());
        for (var own : freeze()) {
            digest.bytes(Bytes.of(own.owner()));
            digest(digest, own.evicted());
            digest.number(own.tombstones().size());
            own.tombstones().forEach(digest::bytes);
            digest.number(own.sessions().size());
            own.sessions().forEach(session -> digest(digest, session));
        }
    }

    private static void digest(StateChecksum digest, SessionTable.Saved<Bytes, Outcome> session) {
        digest.bytes(session.name());
        digest(digest, session.beforeOpening());
        digest.number(session.writes().lastRevision());
        digest.number(session.writes().needsTombstone() ? 1 : 0);
        digest.number(session.floor());
        digest.number(session.outcomes().size());
        session.outcomes().forEach((serial, outcome) -> digest.number(serial + outcome.digest()));
    }

    private static void digest(StateChecksum digest, SessionTable.Evicted evicted) {
        digest.number(evicted.revision());
        digest.number(evicted.hasLostTombstones() ? 1 : 0);
    }

    private record Measure(Bytes owner) implements SessionTable.Measure<Bytes, Outcome> {
        Measure(String owner) {
            this(Bytes.of(owner));
        }

        @Override
        public long bytes(Outcome outcome) {
            return outcome.heapBytes();
        }

        @Override
        public long hash(Bytes session, long serial, Outcome outcome) {
            return StateHash.mix(
                    StateHash.of(owner, StateHash.of(session, serial)), outcome.digest());
        }
    }

    /// A resource shared by all owners, with the owners ranked by how much of it they hold.
    private static final class Pool {
        final long limit;
        final Consumer<SessionTable<Bytes, Outcome>> eviction;
        final NavigableSet<SessionTable<Bytes, Outcome>> holders;
        long total;
        private final ToLongFunction<SessionTable<Bytes, Outcome>> held;

        Pool(
                long limit,
                ToLongFunction<SessionTable<Bytes, Outcome>> held,
                Consumer<SessionTable<Bytes, Outcome>> eviction) {
            this.limit = limit;
            this.held = held;
            this.eviction = eviction;
            this.holders =
                    new TreeSet<>(Comparator.comparingLong(held).thenComparing(own -> own.owner()));
        }

        void add(SessionTable<Bytes, Outcome> own) {
            holders.add(own);
            total += held.applyAsLong(own);
        }

        void remove(SessionTable<Bytes, Outcome> own) {
            holders.remove(own);
            total -= held.applyAsLong(own);
        }
    }
}
