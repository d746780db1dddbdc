package io.balsa.raft.testkit.property;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

/// A snapshot contains only committed entries, and the correct last membership among them (§7).
/// Checked when it is taken, when it is received, and when it is restored.
public final class SnapshotsAreCommitted implements Property {
    private final GroupLogs groupLogs;

    public SnapshotsAreCommitted(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onEvent(MemberId member, Event event) {
        switch (event) {
            case Event.SnapshotSaved(var metadata) -> check(member, metadata);
            case Event.SnapshotReceived received -> check(member, received.snapshot());
            default -> {}
        }
    }

    @Override
    public void onRestored(MemberId member, SnapshotMetadata snapshot, long digest) {
        check(member, snapshot);
    }

    private void check(MemberId member, SnapshotMetadata metadata) {
        if (!groupLogs.committed().contains(metadata.last())) {
            throw new Violation(
                    getClass(),
                    "%s has a snapshot of %s, which is not committed"
                            .formatted(member, metadata.last()));
        }
        var membership = groupLogs.membershipAt(metadata.last().index());
        if (!metadata.membership().equals(membership)) {
            throw new Violation(
                    getClass(),
                    "%s has the snapshot %s, and %s is committed there"
                            .formatted(member, metadata, membership));
        }
    }
}
