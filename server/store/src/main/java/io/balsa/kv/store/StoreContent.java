package io.balsa.kv.store;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// A point-in-time view of a store, including its history. Backups are written from it and read as
/// it.
///
/// It does not include client sessions.
public interface StoreContent {
    /// For a lease of which only the id is known.
    long UNKNOWN_TTL_MILLIS = 60_000;

    /// The revision of the latest write.
    long revision();

    /// The oldest readable revision; negative if the store was never compacted.
    long compactedRevision();

    /// Whether the compacted revision is known to have no changes, because a restore has skipped to
    /// it. Otherwise they are lost, and no watch can start there.
    default boolean isBumped() {
        return false;
    }

    /// The leases, ordered by id.
    List<Lease> leases() throws IOException;

    /// The users and roles.
    AuthState auth() throws IOException;

    /// Passes the key-values at the compacted revision to `consumer`, in revision order.
    void keyValues(Consumer<KeyValue> consumer) throws IOException;

    /// Passes the result of each later change to `consumer`, in order. A deleted key has version 0.
    void changes(Consumer<KeyValue> consumer) throws IOException;

    /// Passes the key-values at a readable revision to `consumer`, in revision order.
    void keyValuesAt(long revision, Consumer<KeyValue> consumer) throws IOException;
}
