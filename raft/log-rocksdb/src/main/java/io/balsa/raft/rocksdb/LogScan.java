package io.balsa.raft.rocksdb;

import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.RecoveredLog;

import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

import java.util.ArrayList;
import java.util.List;

/// Reads all entries when a log is opened, and checks that none is missing.
final class LogScan {
    private final LogState state;
    private final List<EntryId> termStarts = new ArrayList<>();
    private final List<MembershipEntry> memberships = new ArrayList<>();
    private final EntrySizeTable sizes;
    private final byte[] header = new byte[EntryFormat.HEADER_BYTES];
    private EntryId last;

    private LogScan(LogState state) {
        this.state = state;
        this.sizes = new EntrySizeTable(state.base().index() + 1);
        this.last = state.base();
    }

    static RecoveredLog of(Database database, LogState state)
            throws RocksDBException, CorruptLogException {
        var scan = new LogScan(state);
        try (var entries = database.iterator()) {
            entries.seek(EntryFormat.key(state.base().index() + 1));
            for (; entries.isValid(); entries.next()) {
                scan.add(entries);
            }
            entries.status();
        }
        if (!scan.last.equals(state.last())) {
            throw RocksErrors.corruption(
                    "the log ends with entry %s instead of %s".formatted(scan.last, state.last()));
        }
        var log = new LogSlice(state.base(), scan.termStarts, scan.last.index(), scan.memberships);
        return new RecoveredLog(state.ballot(), log, scan.sizes);
    }

    private void add(RocksIterator entries) throws CorruptLogException {
        var index = last.index() + 1;
        var found = EntryFormat.index(entries.key());
        if (found != index || index > state.last().index()) {
            throw RocksErrors.corruption(
                    "entry %d follows entry %s in a log up to %s"
                            .formatted(found, last, state.last()));
        }
        var bytes = entries.value(header);
        var id = new EntryId(EntryFormat.term(header), index);
        if (id.term() < last.term()) {
            throw RocksErrors.corruption("entry %s follows entry %s".formatted(id, last));
        }
        if (termStarts.isEmpty() || id.term() > last.term()) {
            termStarts.add(id);
        }
        if (EntryFormat.kind(header) == Entry.Kind.MEMBERSHIP) {
            var payload = EntryFormat.entry(index, entries.value()).payload();
            memberships.add(new MembershipEntry(id, MembershipFormat.decode(payload)));
        }
        sizes.append(bytes - EntryFormat.HEADER_BYTES);
        last = id;
    }
}
