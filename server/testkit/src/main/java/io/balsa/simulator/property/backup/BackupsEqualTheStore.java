package io.balsa.simulator.property.backup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A backup equals the store as it was after some command: its keys, history, leases and users.
/// Where that is promised, it includes every command that was applied before it began.
public final class BackupsEqualTheStore implements Property {
    private final World world;
    private final Ledger ledger;

    /// The store after each command.
    private final List<Summary> states = new ArrayList<>();

    /// All that a backup keeps, except for the keys, which follow from the revision.
    ///
    /// @param leases the TTL in seconds, by id
    private record Summary(
            long revision, long compactedRevision, Map<Long, Long> leases, List<Object> auth) {
        static Summary of(StoreContent content) {
            try {
                var leases = new TreeMap<Long, Long>();
                for (var lease : content.leases()) {
                    if (!lease.isRevoked()) {
                        leases.put(lease.id(), Math.ceilDiv(lease.ttlMillis(), 1_000));
                    }
                }
                return new Summary(
                        content.revision(),
                        Math.max(0, content.compactedRevision()),
                        leases,
                        of(content.auth()));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        /// Tokens do not survive a restore, so the revisions of passwords are left out.
        private static List<Object> of(AuthState auth) {
            var users =
                    auth.users().values().stream()
                            .map(user -> List.of(user.name(), user.passwordHash(), user.roles()))
                            .toList();
            return List.of(auth.isEnabled(), users, auth.roles());
        }
    }

    public BackupsEqualTheStore(SimulatedCluster cluster) {
        this.world = cluster.world();
        this.ledger = cluster.ledger();
        states.add(Summary.of(ledger.store().content()));
        ledger.listen(_ -> states.add(Summary.of(ledger.store().content())));
    }

    /// How many commands the cluster has applied.
    public int commands() {
        return states.size() - 1;
    }

    /// Checks a backup that must include the first `commands` commands.
    public void verify(String name, BackupFile backup, int commands) {
        try (var content = backup.open()) {
            var summary = Summary.of(content);
            var position = states.lastIndexOf(summary);
            if (position < 0) {
                fail(name, "has a state that the store never had: " + summary);
            } else if (position < commands) {
                fail(
                        name,
                        "lacks %d commands that were applied before it began"
                                .formatted(commands - position));
            } else {
                verifyKeys(name, content);
            }
        } catch (IOException failure) {
            fail(name, "cannot be read: " + failure.getMessage());
        }
    }

    /// Checks that the store once had these leases and users, at this revision.
    void verifyLeasesAndUsers(String name, StoreContent content) {
        var found = Summary.of(content);
        if (states.stream()
                .filter(state -> state.revision == found.revision)
                .noneMatch(state ->
                        state.leases.equals(found.leases) && state.auth.equals(found.auth))) {
            fail(name, "has a state that the store never had: " + found);
        }
    }

    /// Checks that it has the leases that the store has had ever since this revision, and none of
    /// them with a shorter TTL.
    void verifyLastingLeases(String name, StoreContent content) {
        var found = Summary.of(content);
        var lasting = new TreeMap<>(states.getLast().leases);
        states.reversed().stream()
                .takeWhile(state -> state.revision >= found.revision)
                .forEach(state -> lasting.entrySet().retainAll(state.leases.entrySet()));
        lasting.forEach((id, ttl) -> {
            if (found.leases.getOrDefault(id, 0L) < ttl) {
                fail(name, "lacks lease %d with a TTL of %d s: %s".formatted(id, ttl, found));
            }
        });
    }

    void verifyKeys(String name, StoreContent content) throws IOException {
        var first = Math.max(KvStore.FIRST_REVISION, content.compactedRevision());
        var expected = new ArrayList<>(ledger.keyValuesAt(first).values());
        expected.sort(KeyValue.REVISION_ORDER);
        for (var revision = first + 1; revision <= content.revision(); revision++) {
            ledger.changesAt(revision).forEach(change -> expected.add(change.keyValue()));
        }
        var found = new ArrayList<KeyValue>();
        content.keyValues(found::add);
        content.changes(found::add);
        if (!found.equals(expected)) {
            var missing = expected.stream().filter(each -> !found.contains(each)).limit(3).toList();
            var extra = found.stream().filter(each -> !expected.contains(each)).limit(3).toList();
            fail(
                    name,
                    "differs from the history up to revision %d: it lacks %s, and has %s"
                            .formatted(content.revision(), missing, extra));
        }
        if (content.compactedRevision() > 0) {
            world.count("backups: of a compacted store");
        }
    }

    private void fail(String name, String problem) {
        world.fail(getClass(), name + " " + problem);
    }
}
