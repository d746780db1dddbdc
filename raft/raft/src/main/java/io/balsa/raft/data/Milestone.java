package io.balsa.raft.data;

import io.balsa.raft.model.EntryId;

/// A committed entry, by which two members can compare their histories.
///
/// @param leadership see [io.balsa.raft.spi.Entry#leadership]; 0 if it is unknown
public record Milestone(EntryId id, long leadership) {
    public Milestone(EntryId id) {
        this(id, 0);
    }
}
