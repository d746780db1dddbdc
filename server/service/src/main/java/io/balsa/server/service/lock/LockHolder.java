package io.balsa.server.service.lock;

import io.balsa.kv.store.model.Bytes;

import java.util.Arrays;

/// A client that holds a lock or has won an election.
///
/// @param term the Raft term
/// @param revision the store's revision when it held the lock
/// @param key exists for as long as the client holds the lock
/// @param createRevision of the key. It is the fencing token: higher than that of any earlier
///   holder
/// @param lease the lease that the key is attached to
public record LockHolder(long term, long revision, Bytes key, long createRevision, long lease) {
    /// The name of the lock or election: the key up to its last slash.
    public Bytes name() {
        var end = key.size() - 1;
        while (key.at(end) != '/') {
            end--;
        }
        return Bytes.owning(Arrays.copyOf(key.array(), end));
    }
}
