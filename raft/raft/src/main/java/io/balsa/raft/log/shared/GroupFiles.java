package io.balsa.raft.log.shared;

import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.LogParts;
import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.log.shared.GroupIndex.GroupState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.util.List;

/// The log of one group in a [SharedLog], for its recovery. After a [JournalSalvage], it may lack
/// some entries. Nothing here changes another group.
record GroupFiles(SharedLog shared, Journal journal, long group)
        implements LogFiles, LogParts, LogParts.Entries {
    @Override
    public LogStore open() throws IOException {
        return shared.open(group);
    }

    private GroupState state() {
        return journal.index(group).state();
    }

    @Override
    public EntryId lastEntry() {
        return hasBallot() ? state().last() : Ballot.UNKNOWN;
    }

    @Override
    public List<MembershipEntry> intactMemberships() throws IOException {
        return GroupLog.memberships(journal, group);
    }

    @Override
    public void replace() throws IOException {
        shared.acquire(group);
        try {
            GroupLog.checkUsable(group, state());
            shared.changeState(group, state -> state.afterCorruption(state.last()));
        } finally {
            shared.release(group);
        }
    }

    /// The quarantined journal belongs to all groups.
    @Override
    public void deleteQuarantined() {}

    @Override
    public LogParts parts() {
        return this;
    }

    @Override
    public Entries scan() {
        return this;
    }

    @Override
    public boolean hasBallot() {
        return !Ballot.UNKNOWN.equals(state().ballot().lost());
    }

    @Override
    public List<LogRemains.Span> spans() {
        return journal.index(group).spans();
    }

    @Override
    public List<Entry> read(EntryId first, long lastIndex, long bytesMax) throws IOException {
        for (var span : spans()) {
            if (span.term() == first.term()
                    && span.first() <= first.index()
                    && first.index() <= span.last()) {
                var read =
                        journal.read(
                                group, first.index(), Math.min(lastIndex, span.last()), bytesMax);
                var entries =
                        read.stream()
                                .takeWhile(entry -> entry.id().term() == first.term())
                                .toList();
                if (!entries.isEmpty()) {
                    return entries;
                }
            }
        }
        throw new IOException("entry %s cannot be read".formatted(first));
    }

    /// Each batch fills its place in the log, which is intact once no entry is missing.
    @Override
    public Rewrite rewrite(EntryId base) {
        shared.acquire(group);
        return new Rewrite() {
            @Override
            public void append(List<Entry> entries) throws IOException {
                var state = state().beginningAfter(base);
                shared.append(
                        GroupRecord.split(entries, journal.recordBytesMax()).stream()
                                .map(part -> new GroupRecord(group, state, part))
                                .toList());
            }

            @Override
            public void finish() throws IOException {
                shared.changeState(group, state -> state.beginningAfter(base));
            }

            @Override
            public void close() {
                shared.release(group);
            }
        };
    }
}
