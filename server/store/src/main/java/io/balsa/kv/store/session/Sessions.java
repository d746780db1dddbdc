package io.balsa.kv.store.session;

import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionLimits;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.mvcc.StateChecksum;

import org.jspecify.annotations.Nullable;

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
/// Sessions belong to an owner: a user name, or the empty string for anonymous clients. Sessions,
/// outcome bytes and tombstones each have a store-wide limit. When one is exceeded, the store
/// evicts from the owner that holds the most, so each of n owners is guaranteed 1/n of every limit.
///
/// Eviction depends only on the order of the log.
public final class Sessions {
    private final SessionLimits limits;
    private final SortedMap<String, OwnerSessions> owners = new TreeMap<>();

    /// In this order, because the eviction of a session frees bytes and may add a tombstone.
    private final List<Pool> pools;

    private long digest;

    /// A point-in-time copy of an owner's sessions.
    ///
    /// @param tombstones from oldest to newest
    /// @param sessions from least to most recently used
    public record Frozen(
            String owner,
            SessionState.Evicted evicted,
            List<Bytes> tombstones,
            List<SessionState.Frozen> sessions) {}

    public Sessions(SessionLimits limits) {
        this.limits = limits;
        var count = limits.sessionsMax();
        var bytes = limits.outcomeBytesMax();
        this.pools =
                List.of(
                        new Pool(count, OwnerSessions::sessionCount, OwnerSessions::evictSession),
                        new Pool(bytes, OwnerSessions::outcomeBytes, OwnerSessions::evictOutcome),
                        new Pool(
                                count,
                                OwnerSessions::tombstoneCount,
                                OwnerSessions::evictTombstone));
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
        return invalid == null ? sessionsOf(owner).problem(serial, isWrite) : invalid;
    }

    /// Whether a command would be applied. Changes nothing.
    public boolean isNew(String owner, Execute command) {
        var serial = command.sessionSerial();
        if (serial == null) {
            return true;
        }
        var own = sessionsOf(owner);
        var isWrite = !command.operation().isReadOnly();
        return own.outcome(serial) == null && own.problem(serial, isWrite) == null;
    }

    /// Stores the outcome of a command that has been applied.
    ///
    /// @param revision the store's revision after the command
    public void remember(
            String owner, SessionSerial serial, boolean isWrite, Outcome outcome, long revision) {
        var own = sessionsOf(owner);
        change(
                own,
                () -> {
                    var session = own.use(serial);
                    if (isWrite) {
                        own.recordWrite(session, serial, revision);
                    }
                    own.remember(session, serial.serial(), outcome);
                    if (session.outcomes.size() > limits.outcomesMax()) {
                        own.forgetBelow(session, session.outcomes.firstKey() + 1);
                    }
                });
        for (var pool : pools) {
            while (pool.total > pool.limit) {
                var largest = pool.holders.last();
                change(largest, () -> pool.eviction.accept(largest));
            }
        }
    }

    private OwnerSessions sessionsOf(String owner) {
        var known = owners.get(owner);
        return known == null ? new OwnerSessions(owner) : known;
    }

    /// Changes the sessions of an owner, and keeps the totals and rankings up to date.
    private void change(OwnerSessions own, Runnable change) {
        remove(own);
        change.run();
        add(own);
    }

    private void add(OwnerSessions own) {
        owners.put(own.owner, own);
        digest += own.digest();
        pools.forEach(pool -> pool.add(own));
    }

    private void remove(OwnerSessions own) {
        if (owners.remove(own.owner) != null) {
            digest -= own.digest();
            pools.forEach(pool -> pool.remove(own));
        }
    }

    /// Drops the sessions of deleted users, so that a later user of the same name does not get
    /// their outcomes.
    public void retainUsers(Predicate<String> exists) {
        owners.values().stream()
                .filter(own -> !own.owner.isEmpty() && !exists.test(own.owner))
                .toList()
                .forEach(this::remove);
    }

    /// The sessions of all owners, ordered by name.
    public List<Frozen> freeze() {
        return owners.values().stream().map(OwnerSessions::freeze).toList();
    }

    /// Replaces all sessions with `frozen`.
    public void restore(List<Frozen> frozen) {
        List.copyOf(owners.values()).forEach(this::remove);
        frozen.forEach(each -> add(new OwnerSessions(each)));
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

    private static void digest(StateChecksum digest, SessionState.Frozen session) {
        digest.bytes(session.name());
        digest(digest, session.beforeOpening());
        digest.number(session.writes().lastRevision());
        digest.number(session.writes().needsTombstone() ? 1 : 0);
        digest.number(session.floor());
        digest.number(session.outcomes().size());
        session.outcomes().forEach((serial, outcome) -> digest.number(serial + outcome.digest()));
    }

    private static void digest(StateChecksum digest, SessionState.Evicted evicted) {
        digest.number(evicted.revision());
        digest.number(evicted.hasLostTombstones() ? 1 : 0);
    }

    /// A resource shared by all owners, with the owners ranked by how much of it they hold.
    private static final class Pool {
        final long limit;
        final Consumer<OwnerSessions> eviction;
        final NavigableSet<OwnerSessions> holders;
        long total;
        private final ToLongFunction<OwnerSessions> held;

        Pool(long limit, ToLongFunction<OwnerSessions> held, Consumer<OwnerSessions> eviction) {
            this.limit = limit;
            this.held = held;
            this.eviction = eviction;
            this.holders =
                    new TreeSet<>(Comparator.comparingLong(held).thenComparing(own -> own.owner));
        }

        void add(OwnerSessions own) {
            holders.add(own);
            total += held.applyAsLong(own);
        }

        void remove(OwnerSessions own) {
            holders.remove(own);
            total -= held.applyAsLong(own);
        }
    }
}
