package io.balsa.raft.log.shared;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.shared.GroupIndex.GroupState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The part of a [SharedLog] that one group sees. It validates the group's changes on the caller's
/// thread, so that a bug in one group does not fail the others.
final class GroupLog implements LogStore {
    /// A record must fit into an entry of the journal.
    private static final int PAYLOAD_BYTES_MAX = (1 << 30) - (1 << 20);

    private final SharedLog shared;
    private final Journal journal;
    private final long group;
    private final RecoveredLog recovery;
    private final AtomicBoolean isWriting = new AtomicBoolean();
    private volatile boolean isClosed;

    /// @throws CorruptLogException when the group is marked unusable, or a membership is corrupt
    GroupLog(SharedLog shared, Journal journal, long group) throws IOException {
        this.shared = shared;
        this.journal = journal;
        this.group = group;
        var index = journal.index(group);
        var state = checkUsable(group, index.state());
        if (!index.isComplete()) {
            throw new CorruptLogException(
                    "entries of group %d were in a corrupt part of the shared log."
                            .formatted(group));
        }
        var memberships = memberships(journal, group);
        var log = new LogSlice(state.base(), index.termStarts(), state.last().index(), memberships);
        recovery = new RecoveredLog(state.ballot(), log, index.sizes());
    }

    static GroupState checkUsable(long group, GroupState state) throws CorruptLogException {
        if (state.unusable() != null) {
            throw CorruptLogException.unusable(
                    "this replica of group %d must not be used again; delete it: %s"
                            .formatted(group, state.unusable()));
        }
        return state;
    }

    /// Those that are intact.
    static List<MembershipEntry> memberships(Journal journal, long group) throws IOException {
        var memberships = new ArrayList<MembershipEntry>();
        for (var at : journal.index(group).membershipIndexes()) {
            memberships.add(membership(group, journal.read(group, at, at, 0).getFirst()));
        }
        return memberships;
    }

    private static MembershipEntry membership(long group, Entry entry) throws CorruptLogException {
        try {
            return new MembershipEntry(entry.id(), MembershipFormat.decode(entry.payload()));
        } catch (IllegalArgumentException unknown) {
            throw new CorruptLogException(
                    "group %d, entry %s: %s".formatted(group, entry.id(), unknown.getMessage()));
        }
    }

    long group() {
        return group;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public RecoveredLog recovery() {
        return recovery;
    }

    @Override
    public void write(LogWrite write) throws IOException {
        shared.await(done -> submit(write, done));
    }

    @Override
    public void submit(LogWrite write, Completion done) {
        checkFits(write);
        submit(() -> records(write), done);
    }

    private void submit(Supplier<List<GroupRecord>> records, Completion done) {
        check(isWriting.compareAndSet(false, true), "a group has one write in progress at most");
        Completion ending =
                failure -> {
                    isWriting.set(false);
                    done.onComplete(failure);
                };
        shared.submit(new SharedLog.Write(this, records, ending));
    }

    private void checkFits(LogWrite write) {
        var index = journal.index(group);
        var state = index.state();
        check(write.keepThrough() >= state.base().index(), "purged entries are not truncated");
        check(
                write.ballot() == null || write.ballot().term() >= state.ballot().term(),
                "the term of a ballot never decreases");
        var previous = write.reset() == null ? index.idAt(write.keepThrough()) : write.reset();
        for (var entry : write.entries()) {
            check(entry.id().index() == previous.index() + 1, "entries are contiguous");
            check(entry.id().term() >= previous.term(), "terms never decrease within a log");
            check(entry.payloadBytes() <= PAYLOAD_BYTES_MAX, "a payload has at most 1,023 MiB");
            previous = entry.id();
        }
    }

    /// Each record ends the log at its own last entry, so any prefix of them is a valid log.
    private List<GroupRecord> records(LogWrite write) {
        var index = journal.index(group);
        var before = index.state();
        var reset = write.reset();
        var kept =
                new GroupState(
                        write.ballot() == null ? before.ballot() : write.ballot(),
                        reset == null ? before.base() : reset,
                        reset == null ? index.idAt(write.keepThrough()) : reset,
                        before.unusable());
        var records = new ArrayList<GroupRecord>(1);
        for (var part : GroupRecord.split(write.entries(), journal.recordBytesMax())) {
            var state = part.isEmpty() ? kept : kept.withLast(part.getLast().id());
            records.add(new GroupRecord(group, state, part));
        }
        return records;
    }

    @Override
    public void purge(EntryId through) throws IOException {
        shared.checkNotFailed();
        if (journal.index(group).canPurge(through)) {
            shared.submit(new SharedLog.Purge(this, through));
        }
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        return journal.read(group, firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void markUnusable(String reason) throws IOException {
        shared.flush(); // Completes a write in progress.
        shared.changeState(group, state -> state.withUnusable(reason));
    }

    /// Cancels a write or a purge that has not begun.
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            shared.release(group);
        }
    }
}
