package io.balsa.kv.store;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// What a store holds at one moment, with its history. Backups are made of it and read as it.
///
/// The answers that are kept for sessions are no part of it.
public interface StoreContent {
    /// The revision of the latest write.
    long revision();

    /// The first revision that can be read; negative if none was ever compacted.
    long compactedRevision();

    /// The leases, in the order of their ids.
    List<Lease> leases() throws IOException;

    /// The users and roles.
    AuthState auth() throws IOException;

    /// Passes the pairs at the compacted revision to `consumer`, in any order.
    void keyValues(Consumer<KeyValue> consumer) throws IOException;

    /// Passes the pair after each later change to `consumer`, in the order of the changes. A
    /// deleted key has version 0.
    void changes(Consumer<KeyValue> consumer) throws IOException;

    /// Passes the pairs at a revision that can be read to `consumer`, in any order.
    void keyValuesAt(long revision, Consumer<KeyValue> consumer) throws IOException;
}
