package io.balsa.server.service.backup.archive;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.auth.AuthState;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.InstantSource;

/// The state of the store at an instant, as a member saw it.
///
/// @param keyValueHash see [KvStore#keyValueHash]
/// @param auth the users and roles; null if they are unknown, or those of the previous mark
public record RevisionMark(
        Instant time, long revision, long keyValueHash, @Nullable AuthState auth) {
    /// The current state. Its time is rounded up, so that a restore to a time has no later write.
    public static RevisionMark of(KvStore store, InstantSource clock) {
        var time = Instant.ofEpochMilli(clock.millis() + 1);
        return new RevisionMark(time, store.revision(), store.keyValueHash(), store.auth());
    }

    public RevisionMark withoutAuth() {
        return new RevisionMark(time, revision, keyValueHash, null);
    }
}
