package io.balsa.raft.log.repair;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.MembershipEntry;

/// Converts between a stored snapshot and its description in an [Inventory].
public final class LentSnapshots {
    private LentSnapshots() {}

    public static Inventory.Snapshot describe(SnapshotId id, SnapshotMetadata metadata) {
        return new Inventory.Snapshot(
                id.last(),
                id.bytes(),
                id.checksum(),
                metadata.membership().id(),
                MembershipFormat.encode(metadata.membership().membership()),
                CharterFormat.encode(metadata.charter()));
    }

    public static SnapshotId id(Inventory.Snapshot lent) {
        return new SnapshotId(lent.last(), lent.bytes(), lent.checksum());
    }

    public static SnapshotMetadata metadata(Inventory.Snapshot lent) {
        var membership = MembershipFormat.decode(lent.membership().duplicate());
        return new SnapshotMetadata(
                lent.last(),
                new MembershipEntry(lent.membershipEntry(), membership),
                lent.charter().hasRemaining()
                        ? CharterFormat.decode(lent.charter().duplicate())
                        : Charter.NONE);
    }
}
