package io.balsa.raft.log.repair;

import io.balsa.base.Disk;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.segment.IntactEntries;
import io.balsa.raft.log.segment.LogRewrite;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// The files of a [SegmentedLog].
///
/// @param segmentBytes the size of new files
public record SegmentFiles(Disk disk, int segmentBytes) implements LogFiles, LogParts {
    @Override
    public LogStore open() throws IOException {
        return SegmentedLog.open(disk, segmentBytes);
    }

    @Override
    public boolean exists() throws IOException {
        return SegmentedLog.exists(disk);
    }

    @Override
    public EntryId lastEntry() throws IOException {
        return SegmentedLog.lastEntryOfCorrupt(disk);
    }

    @Override
    public List<MembershipEntry> intactMemberships() throws IOException {
        var found = new ArrayList<MembershipEntry>();
        IntactEntries.scan(
                disk,
                entry -> {
                    if (entry.kind() == Entry.Kind.MEMBERSHIP) {
                        found.add(
                                new MembershipEntry(
                                        entry.id(), MembershipFormat.decode(entry.payload())));
                    }
                });
        return found;
    }

    @Override
    public LogParts parts() {
        return this;
    }

    @Override
    public LogRemains scan() throws IOException {
        return LogRemains.scan(disk);
    }

    @Override
    public boolean hasBallot() throws IOException {
        return LogRewrite.hasBallot(disk);
    }

    @Override
    public Rewrite rewrite(EntryId base) throws IOException {
        var segments = new LogRewrite(disk, segmentBytes, base);
        return new Rewrite() {
            @Override
            public void append(List<Entry> entries) throws IOException {
                segments.append(entries);
            }

            @Override
            public void finish() throws IOException {
                segments.finish();
            }

            @Override
            public void close() throws IOException {
                segments.close();
            }
        };
    }

    @Override
    public void replace() throws IOException {
        SegmentedLog.replace(disk, segmentBytes);
    }

    @Override
    public void deleteQuarantined() throws IOException {
        QuarantinedFiles.delete(disk);
    }

    /// Permanently keeps what an earlier repair has quarantined, unless it was restored. A member
    /// also counts as recovered when an operator has vouched for it, or for a leader that lacks its
    /// entries.
    public void keepUnrestored(Disk snapshots) throws IOException {
        if (hasUnrestoredEntries()) {
            QuarantinedFiles.keep(snapshots);
            QuarantinedFiles.keep(disk);
        }
    }

    /// Whether there is a quarantined log that the next step would delete or replace, although the
    /// present log does not continue it.
    private boolean hasUnrestoredEntries() throws IOException {
        var quarantined = IntactEntries.quarantined(disk);
        if (quarantined.isEmpty()) {
            return false;
        }
        var last = new AtomicReference<>(Ballot.UNKNOWN);
        IntactEntries.scan(disk, quarantined, entry -> last.set(entry.id()));
        try (var log = open()) {
            var present = log.recovery();
            return !present.ballot().repairing()
                    && !QuarantinedFiles.isRestored(last.get(), present.log());
        } catch (CorruptLogException corruptAgain) {
            return true;
        }
    }
}
