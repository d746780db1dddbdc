package io.balsa.raft.spi;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// One durable change to a [LogStore]: the ballot, then the log.
///
/// @param ballot the new ballot, or null to keep it
/// @param reset usually null. Otherwise the log is emptied and continues after this entry, because
///   the member has installed a snapshot of it (§7)
/// @param keepThrough the index of the last entry to keep; later entries are dropped first. With
///   `reset`, its index
/// @param entries the entries to append after `keepThrough`, without gaps
public record LogWrite(
        @Nullable Ballot ballot, @Nullable EntryId reset, long keepThrough, List<Entry> entries) {
    public LogWrite {
        if (reset != null && (reset.index() == 0 || reset.index() != keepThrough)) {
            throw new IllegalArgumentException(
                    "a log that is reset to %s cannot keep entry %d".formatted(reset, keepThrough));
        }
        entries = List.copyOf(entries);
    }

    /// A change that keeps the entries up to `keepThrough`.
    public LogWrite(@Nullable Ballot ballot, long keepThrough, List<Entry> entries) {
        this(ballot, null, keepThrough, entries);
    }

    /// Empties the log, which then continues after `base`.
    public static LogWrite reset(@Nullable Ballot ballot, EntryId base) {
        return new LogWrite(ballot, base, base.index(), List.of());
    }
}
