package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

/// A linearizable read sees every write that was acknowledged, to any client, before the read began
/// (Raft thesis §6.4). A local property: its violation leads to stale reads.
public final class ReadsSeeAcknowledgedWrites implements Property {
    private long acknowledged;

    @Override
    public void onAcknowledged(EntryId entry) {
        acknowledged = Math.max(acknowledged, entry.index());
    }

    /// The index that a read must see if it begins now.
    public long floor() {
        return acknowledged;
    }

    /// A read was served by a member whose applied index is `applied`.
    public void checkRead(MemberId member, long floor, long applied) {
        if (applied < floor) {
            throw new Violation(
                    getClass(),
                    "%s serves a read at applied index %d, but %d was already acknowledged"
                            .formatted(member, applied, floor));
        }
    }
}
