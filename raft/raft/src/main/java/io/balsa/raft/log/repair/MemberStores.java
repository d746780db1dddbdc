package io.balsa.raft.log.repair;

import static java.util.Comparator.comparingLong;

import io.balsa.base.Disk;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.data.StoredSnapshot;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A member's log and snapshots, opened together.
///
/// @param repairs what was repaired, one sentence each. Usually empty
public record MemberStores(LogStore log, DiskSnapshots snapshots, List<String> repairs)
        implements OpenData {
    /// A corrupt snapshot, and then a log that depends on it.
    private static final int REPAIRS_MAX = 2;

    private static final String QUARANTINED =
            " Quarantined as .damaged; the other members will resend the data.";

    /// Tells an operator why there is no leader although all members are running.
    private static final String NO_VOTES =
            " The end of the log is also lost, so this member grants no votes"
                    + " until then: a majority must be running without it.";

    /// Opens both. If `isRepairing`, corrupt files are quarantined. The member then records that it
    /// has lost data ([io.balsa.raft.model.Ballot]): until a leader has sent it everything that is
    /// committed, it does not lead, and votes for no candidate that lacks what it had. So use this
    /// only if the group has other members.
    ///
    /// @throws CorruptLogException when the log is corrupt or marked unusable; nothing is changed
    ///   then
    /// @throws CorruptSnapshotException when the latest snapshot is corrupt; nothing is changed
    ///   then
    public static MemberStores open(LogFiles log, Disk snapshots, boolean isRepairing)
            throws IOException {
        return isRepairing ? openAndRepair(log, snapshots) : openUnchanged(log, snapshots);
    }

    /// What can still be read of a log and snapshots, one of which is corrupt or missing.
    ///
    /// @param membership the latest that is intact, or [Membership#NONE]
    /// @param last the last entry of the log, or [Ballot#UNKNOWN]
    /// @param hasAllEntries whether the log is intact and was never purged, so that it needs no
    ///   snapshot
    public record Remains(Membership membership, EntryId last, boolean hasAllEntries) {}

    /// Reads what is left. Quarantines nothing.
    public static Remains remains(LogFiles log, Disk snapshots) throws IOException {
        SnapshotMetadata snapshot;
        try (var opened = DiskSnapshots.open(snapshots)) {
            snapshot = opened.latest();
        } catch (CorruptSnapshotException e) {
            snapshot = null;
        }
        if (!log.exists()) {
            return new Remains(membership(List.of(), snapshot), Ballot.UNKNOWN, false);
        }
        try (var opened = log.open()) {
            var entries = opened.recovery().log();
            return new Remains(
                    membership(entries.memberships(), snapshot),
                    entries.lastEntry(),
                    entries.previous().index() == 0 && entries.lastIndex() > 0);
        } catch (CorruptLogException e) {
            var intact = log.intactMemberships();
            return new Remains(
                    intact == null ? Membership.NONE : membership(intact, snapshot),
                    log.lastEntry(),
                    false);
        }
    }

    /// Reads the whole latest snapshot of a member that is not running.
    public static boolean hasIntactSnapshot(Disk snapshots) throws IOException {
        return intactSnapshot(snapshots).index() > 0;
    }

    /// The last entry of the latest snapshot; [EntryId#NONE] unless it [is
    /// intact][#hasIntactSnapshot].
    public static EntryId intactSnapshot(Disk snapshots) throws IOException {
        try (var store = DiskSnapshots.open(snapshots);
                var latest = store.open()) {
            if (latest == null) {
                return EntryId.NONE;
            }
            latest.stream().transferTo(OutputStream.nullOutputStream());
            return latest.last();
        } catch (CorruptSnapshotException e) {
            return EntryId.NONE;
        }
    }

    @Override
    public Membership membership() {
        return membership(log.recovery().log().memberships(), snapshots.latest());
    }

    private static Membership membership(
            List<MembershipEntry> ofLog, @Nullable SnapshotMetadata snapshot) {
        var ofSnapshot = Optional.ofNullable(snapshot).map(SnapshotMetadata::membership).stream();
        return Stream.concat(ofSnapshot, ofLog.stream())
                .max(comparingLong(MembershipEntry::index))
                .map(MembershipEntry::membership)
                .orElse(Membership.NONE);
    }

    @Override
    public EntryId lastEntry() {
        var ofLog = log.recovery().log().lastEntry();
        var snapshot = snapshots.latest();
        return snapshot != null && snapshot.last().index() > ofLog.index()
                ? snapshot.last()
                : ofLog;
    }

    /// Opens and [verifies][#verify] both, and repairs nothing. Deletes what an earlier repair has
    /// quarantined, once the member has recovered.
    public static MemberStores openIntact(LogFiles log, Disk snapshots) throws IOException {
        var stores = openUnchanged(log, snapshots);
        try {
            stores.verify();
            if (!stores.log.recovery().ballot().unproven()) {
                log.deleteQuarantined();
                QuarantinedFiles.delete(snapshots);
            }
            return stores;
        } catch (IOException | RuntimeException failure) {
            stores.close();
            throw failure;
        }
    }

    private static MemberStores openUnchanged(LogFiles log, Disk snapshots) throws IOException {
        var opened = log.open();
        try {
            return new MemberStores(opened, DiskSnapshots.open(snapshots), opened.repairs());
        } catch (IOException | RuntimeException failure) {
            opened.close();
            throw failure;
        }
    }

    /// A crash in between is harmless: the next call resumes.
    private static MemberStores openAndRepair(LogFiles log, Disk snapshots) throws IOException {
        var repairs = new ArrayList<String>();
        while (true) {
            try {
                var stores = openIntact(log, snapshots);
                if (Ballot.UNKNOWN.equals(stores.log.recovery().ballot().lost())
                        && !repairs.isEmpty()) {
                    repairs.set(repairs.size() - 1, repairs.getLast() + NO_VOTES);
                }
                repairs.addAll(stores.repairs);
                return new MemberStores(stores.log, stores.snapshots, List.copyOf(repairs));
            } catch (CorruptSnapshotException corruption) {
                checkIsFirst(repairs, corruption);
                DiskSnapshots.quarantine(snapshots);
                repairs.add(corruption.corruption() + QUARANTINED);
            } catch (CorruptLogException corruption) {
                checkIsFirst(repairs, corruption);
                log.replace();
                repairs.add(corruption.corruption() + QUARANTINED);
            }
        }
    }

    private static <E extends IOException> void checkIsFirst(List<String> repairs, E corruption)
            throws E {
        if (repairs.size() == REPAIRS_MAX) {
            throw corruption;
        }
    }

    @Override
    public @Nullable StoredSnapshot latestSnapshot() throws IOException {
        return snapshots.open();
    }

    @Override
    public void initialize(Membership first, State state) throws IOException {
        if (lastEntry().index() > 0) {
            throw new IllegalStateException("the member already has entry " + lastEntry());
        }
        var metadata = new SnapshotMetadata(FIRST_ENTRY, new MembershipEntry(FIRST_ENTRY, first));
        try (var draft = snapshots.begin(metadata)) {
            state.writeTo(draft.stream());
            draft.finish();
        }
        log.write(LogWrite.reset(new Ballot(FIRST_ENTRY.term(), null), FIRST_ENTRY));
    }

    @Override
    public void verify() throws IOException {
        var covered = 0L;
        try (var latest = snapshots.open()) {
            if (latest != null) {
                covered = latest.metadata().last().index();
                latest.stream().transferTo(OutputStream.nullOutputStream());
            }
        }
        var ballot = log.recovery().ballot();
        if (ballot.repairing() && ballot.term() < log.recovery().log().lastEntry().term()) {
            throw new CorruptLogException("the ballot was lost, and the log is not replaced yet.");
        }
        var base = log.recovery().log().previous();
        if (base.index() > covered) {
            throw new CorruptLogException(
                    ("the log begins after entry %s, but the snapshot that covers it"
                                    + " is missing.")
                            .formatted(base));
        }
    }

    @Override
    public void close() throws IOException {
        log.close();
        snapshots.close();
    }
}
