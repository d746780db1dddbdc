package io.balsa.raft.host;

import io.balsa.base.disk.Disk;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Opens the log of a host. Its repair discards the entries of every group, so a corrupt log is
/// repaired only if no group has its only voter here.
final class HostLog {
    private HostLog() {}

    /// @throws CorruptLogException if it is corrupt, and may hold the only copy of a group. Nothing
    ///   is changed then
    static SharedLog open(HostSetup<?> setup) throws IOException {
        var disk = setup.environment().disk().directory("log");
        var segmentBytes = setup.environment().segmentBytes();
        try {
            return SharedLog.open(disk, segmentBytes, false);
        } catch (CorruptLogException corrupt) {
            if (setup.hosts().size() == 1) {
                throw corrupt;
            }
            var sole = groupsWithoutOtherVoters(setup, disk);
            if (!sole.isEmpty()) {
                throw new CorruptLogException(
                        ("%s A repair would empty the groups %s, whose only voter is on this host."
                                        + " Keep its data directory, and replace the host.")
                                .formatted(corrupt.corruption(), sole));
            }
            return SharedLog.open(disk, segmentBytes, true);
        }
    }

    private static List<Long> groupsWithoutOtherVoters(HostSetup<?> setup, Disk log)
            throws IOException {
        var groups = new ArrayList<Long>();
        for (var group : SharedLog.intactMemberships(log).entrySet()) {
            var ofSnapshot = membershipOfSnapshot(setup, new GroupId(group.getKey()));
            var ofLog = group.getValue();
            var voters =
                    (ofLog.index() > ofSnapshot.index() ? ofLog : ofSnapshot).membership().voters();
            if (!voters.isEmpty()
                    && voters.stream().map(ReplicaIds::hostOf).allMatch(setup.id()::equals)) {
                groups.add(group.getKey());
            }
        }
        return groups;
    }

    private static MembershipEntry membershipOfSnapshot(HostSetup<?> setup, GroupId group)
            throws IOException {
        var directory = setup.environment().disk().directory(Replicas.snapshotDirectory(group));
        try (var snapshots = DiskSnapshots.open(directory)) {
            var latest = snapshots.latest();
            return latest == null ? MembershipEntry.NONE : latest.membership();
        } catch (CorruptSnapshotException unreadable) {
            return MembershipEntry.NONE;
        }
    }
}
