package io.balsa.raft.managed;

import io.balsa.base.Disk;
import io.balsa.raft.data.Milestone;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.util.List;

/// What a member has recorded about its committed entries, outside its log. It shows that a log has
/// lost its end. Two members can also compare it, to find out whether they have committed different
/// entries because a disk was rolled back. Thread-safe.
public final class CommitHistory {
    public static final int MILESTONES_MAX = CommitRecord.MILESTONES_MAX;

    final CommitRecord record;

    /// Reads the files, and changes nothing.
    ///
    /// @param disk the subdirectory `recovery`. The application may keep files of its own there
    public CommitHistory(Disk disk) throws IOException {
        record = new CommitRecord(disk);
    }

    /// The latest entry that the member had stored and knew to be committed.
    public EntryId committed() {
        return record.committed();
    }

    /// The committed entries at which recent terms began and ended.
    public List<Milestone> milestones() {
        return record.milestones();
    }

    /// Takes note of a later entry of the log that another member knows to be committed.
    public void raise(EntryId committed) {
        record.raise(committed);
    }

    /// Durably forgets all entries, because the member begins a new history.
    public void clear() throws IOException {
        record.forget();
        record.setMilestones(List.of());
    }
}
