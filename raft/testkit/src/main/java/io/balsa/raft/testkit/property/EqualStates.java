package io.balsa.raft.testkit.property;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.TreeMap;

/// All state machines go through the same states (§2), whether they applied the commands or
/// restored a snapshot.
public final class EqualStates implements Property {
    private final TreeMap<Long, Long> digests = new TreeMap<>();

    @Override
    public void onReached(MemberId member, long index, long digest) {
        var elsewhere = digests.putIfAbsent(index, digest);
        if (elsewhere != null && elsewhere != digest) {
            throw new Violation(
                    getClass(),
                    "the state of %s differs from another's after entry %d"
                            .formatted(member, index));
        }
    }

    /// The member that took the snapshot had applied every command in it.
    @Override
    public void onRestored(MemberId member, SnapshotMetadata snapshot, long digest) {
        var before = digests.floorEntry(snapshot.last().index());
        if (before != null && before.getValue() != digest) {
            throw new Violation(
                    getClass(),
                    "%s restored a state from %s that differs from the one after entry %d"
                            .formatted(member, snapshot.last(), before.getKey()));
        }
    }
}
