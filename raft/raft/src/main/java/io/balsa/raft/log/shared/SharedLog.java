package io.balsa.raft.log.shared;

import static io.balsa.base.check.Check.check;

import io.balsa.base.Disk;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.shared.GroupIndex.GroupState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogStore.Completion;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// One write-ahead log for many Raft groups. Each group gets a [LogStore], but no file, thread or
/// fsync of its own. docs/internals/shared-log.md has the format and the proofs.
///
/// **Threads.** The log starts none. [LogStore#submit], [LogStore#purge] and [#delete] queue a
/// request and call the listener of [#onWork], which should have some thread call [#flush]. That
/// writes all queued requests with one fsync (group commit), and calls their completions. A
/// completion may submit the group's next write; it must not block or throw. [LogStore#write]
/// flushes on its caller's thread. Reads run concurrently with all of this.
///
/// **Space.** Each flush also does a bounded step of cleaning, which moves the live entries out of
/// the oldest segment and deletes it. So the log has about twice the size of what the groups still
/// need, however quiet some of them are.
///
/// **Crashes.** A write that fits into half a segment, and 8 MiB, survives entirely or not at all.
/// Of a larger one, the ballot, the truncation and a prefix of the entries may survive.
///
/// **Failures.** On a full disk, writes fail with a [DiskFullException], while purges, deletions
/// and cleaning continue. After any other failure of a write, or corruption found by cleaning, all
/// further writes of all groups fail.
public final class SharedLog implements AutoCloseable {
    /// The default size of a segment.
    public static final int SEGMENT_BYTES = 32 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SharedLog.class);

    private static final String QUARANTINED =
            " Its intact records were copied, and the shared log is quarantined as .damaged.";

    private final Journal journal;
    private final JournalCleaner cleaner;
    private final CommitRecord record;
    private final List<String> repairs;

    /// The last record when it was opened.
    private final long openedAt;

    /// The groups that are open, or being replaced or deleted.
    private final Set<Long> inUse = ConcurrentHashMap.newKeySet();

    /// Guards the journal's writer and the cleaner. Fair, so that a busy flush starves no `close`.
    private final ReentrantLock writer = new ReentrantLock(true);

    private final Object queueLock = new Object();
    private List<Request> queue = new ArrayList<>();
    private volatile Runnable onWork = () -> {};
    private volatile @Nullable IOException failure;

    sealed interface Request {}

    /// @param records called by the flush, because they repeat the group's state at that time
    record Write(GroupLog log, Supplier<List<GroupRecord>> records, Completion done)
            implements Request {}

    record Purge(GroupLog log, EntryId through) implements Request {}

    private record Deletion(long group, Completion done) implements Request {}

    private SharedLog(
            Journal journal, JournalCleaner cleaner, CommitRecord record, List<String> repairs) {
        this.record = record;
        openedAt = journal.lastSequence();
        this.journal = journal;
        this.cleaner = cleaner;
        this.repairs = repairs;
    }

    /// Opens the log on `disk`, or creates one on an empty disk.
    ///
    /// @param segmentBytes the size of new segments, a multiple of 4 KiB
    /// @param record how far the log has been written. A corrupt or shorter one is salvaged: see
    ///   [JournalSalvage]
    public static SharedLog open(Disk disk, int segmentBytes, CommitRecord record)
            throws IOException {
        var repairs = new ArrayList<String>();
        return open(
                openJournal(disk, segmentBytes, record, repairs),
                disk,
                segmentBytes,
                record,
                repairs);
    }

    /// Opens or creates a log like [#open], but salvages nothing, and does not record its end.
    ///
    /// @throws CorruptLogException when durable data is corrupt
    public static SharedLog openIntact(Disk disk, int segmentBytes) throws IOException {
        return open(
                Journal.open(disk, segmentBytes),
                disk,
                segmentBytes,
                CommitRecord.inMemory(),
                new ArrayList<>());
    }

    private static SharedLog open(
            Journal journal, Disk disk, int segmentBytes, CommitRecord record, List<String> repairs)
            throws IOException {
        try {
            repairs.addAll(journal.repairs());
            if (repairs.isEmpty() && !isAnyGroupRepairing(journal)) {
                releaseQuarantined(disk, journal);
            }
            var cleaner = new JournalCleaner(disk, journal, segmentBytes);
            return new SharedLog(journal, cleaner, record, List.copyOf(repairs));
        } catch (IOException | RuntimeException failure) {
            journal.close();
            throw failure;
        }
    }

    private static Journal openJournal(
            Disk disk, int segmentBytes, CommitRecord record, List<String> repairs)
            throws IOException {
        var written = record.committed().index();
        if (JournalSalvage.isInterrupted(disk)) {
            repairs.add("A crash interrupted a repair." + QUARANTINED);
        } else {
            try {
                var journal = Journal.open(disk, segmentBytes);
                if (journal.lastSequence() >= written) {
                    return journal;
                }
                journal.close();
                repairs.add(
                        "The shared log ends at record %d, but it had record %d.%s"
                                .formatted(journal.lastSequence(), written, QUARANTINED));
                JournalSalvage.begin(disk, true);
            } catch (CorruptLogException corruption) {
                repairs.add(corruption.corruption() + QUARANTINED);
                JournalSalvage.begin(disk, SegmentedLog.lastEntryOfCorrupt(disk).index() < written);
            }
        }
        record.forget(); // The new journal numbers its records anew.
        JournalSalvage.finish(disk, segmentBytes);
        return Journal.open(disk, segmentBytes);
    }

    /// Deletes a quarantined journal if every group that still exists has its entries again. A
    /// group also counts as recovered when an operator has vouched for an empty replica. Of one
    /// without a readable record, nothing shows what it had.
    private static void releaseQuarantined(Disk disk, Journal journal) throws IOException {
        var ends = JournalSalvage.quarantinedEnds(disk);
        for (var group : journal.groups()) {
            var index = journal.index(group);
            var state = index.state();
            var present =
                    new LogSlice(state.base(), index.termStarts(), state.last().index(), List.of());
            if (!QuarantinedFiles.isRestored(ends.getOrDefault(group, Ballot.UNKNOWN), present)) {
                QuarantinedFiles.keep(disk);
                return;
            }
        }
        QuarantinedFiles.delete(disk);
    }

    private static boolean isAnyGroupRepairing(Journal journal) {
        return journal.groups().stream()
                .map(journal::index)
                .anyMatch(index -> index.state().ballot().repairing() || !index.isComplete());
    }

    /// The repairs that were made when the log was opened, one sentence each. Usually empty.
    public List<String> repairs() {
        return repairs;
    }

    /// Sets the listener that is called, on any thread, when [#flush] has work. It must not block.
    public void onWork(Runnable listener) {
        onWork = listener;
    }

    /// Why the log accepts no more writes; null while it does.
    public @Nullable IOException failure() {
        return failure;
    }

    // ---- Groups ----

    /// The groups that have written anything and are not deleted, sorted.
    public List<Long> groups() {
        return journal.groups();
    }

    /// Opens the log of a group, which is empty if the group is new. Writes nothing.
    ///
    /// @throws CorruptLogException when it is corrupt or marked unusable
    /// @throws IllegalStateException when it is open already, or being deleted
    public LogStore open(long group) throws IOException {
        acquire(group);
        try {
            return new GroupLog(this, journal, group);
        } catch (IOException | RuntimeException failed) {
            inUse.remove(group);
            throw failed;
        }
    }

    /// The log of a group, for its recovery.
    public LogFiles files(long group) {
        return new GroupFiles(this, journal, group);
    }

    /// Deletes the ballot and the entries of a group, even on a full disk. The deletion is durable
    /// when `done` is called without a failure. The id can then be opened as a new group.
    ///
    /// @throws IllegalStateException when it is open, or being deleted
    public void delete(long group, Completion done) {
        acquire(group);
        Completion releasing =
                failed -> {
                    inUse.remove(group);
                    done.onComplete(failed);
                };
        submit(new Deletion(group, releasing));
    }

    void acquire(long group) {
        if (!inUse.add(group)) {
            throw new IllegalStateException("the log of group %d is in use".formatted(group));
        }
    }

    /// Waits for the flush in progress, which may still change the group.
    void release(long group) {
        writer.lock();
        try {
            inUse.remove(group);
        } finally {
            writer.unlock();
        }
    }

    // ---- Writing ----

    void submit(Request request) {
        boolean isFirst;
        synchronized (queueLock) {
            isFirst = queue.isEmpty();
            queue.add(request);
        }
        if (isFirst) {
            onWork.run();
        }
    }

    /// Submits a request, and flushes it on this thread.
    void await(Consumer<Completion> request) throws IOException {
        var result = new AtomicReference<@Nullable IOException>();
        request.accept(result::set);
        flush();
        var failed = result.get();
        if (failed != null) {
            throw failed;
        }
    }

    /// Changes the state of a group, durably, even on a full disk.
    void changeState(long group, UnaryOperator<GroupState> change) throws IOException {
        writer.lock();
        try {
            var record = GroupRecord.of(group, change.apply(journal.index(group).state()));
            var failed = attempt(() -> cleaner.appendUsingReserve(List.of(record)));
            if (failed != null) {
                throw failed;
            }
        } finally {
            writer.unlock();
        }
    }

    /// Appends the records of a repair, durably.
    void append(List<GroupRecord> records) throws IOException {
        writer.lock();
        try {
            var failed = attempt(() -> cleaner.appendOutsideReserve(records));
            if (failed != null) {
                throw failed;
            }
            cleaner.onChange();
        } finally {
            writer.unlock();
        }
    }

    /// Whether [#recordEnd] has anything to do.
    public boolean hasUnrecordedEnd() {
        return record.isBehind(end());
    }

    /// Records how far the log has been written. Call it periodically, on any thread that may block
    /// on the disk.
    public void recordEnd() {
        try {
            record.advance(end());
        } catch (IOException failed) {
            LOG.debug("could not record the end of the shared log: {}", failed.getMessage());
        }
    }

    private EntryId end() {
        return new EntryId(Journal.TERM, journal.lastSequence());
    }

    /// Performs all queued requests and calls their completions, then does one step of cleaning.
    public void flush() {
        check(!writer.isHeldByCurrentThread(), "a completion does not wait for the log");
        writer.lock();
        try {
            var writes = new ArrayList<Write>();
            var deletions = new ArrayList<Deletion>();
            for (var request : takeQueue()) {
                switch (request) {
                    case Write write -> writes.add(write);
                    case Deletion deletion -> deletions.add(deletion);
                    case Purge purge -> purge(purge);
                }
            }
            delete(deletions);
            clean(write(writes));
        } finally {
            writer.unlock();
        }
    }

    private List<Request> takeQueue() {
        synchronized (queueLock) {
            var taken = queue;
            queue = new ArrayList<>();
            return taken;
        }
    }

    private void purge(Purge purge) {
        if (!purge.log().isClosed()) {
            journal.purge(purge.log().group(), purge.through());
            cleaner.onChange();
        }
    }

    private void delete(List<Deletion> deletions) {
        if (!deletions.isEmpty()) {
            var records = deletions.stream().map(each -> GroupRecord.deletion(each.group()));
            var failed = attempt(() -> cleaner.appendUsingReserve(records.toList()));
            cleaner.onChange();
            deletions.forEach(deletion -> deletion.done().onComplete(failed));
        }
    }

    /// Writes in as few frames as possible, and splits no write that fits into one. Returns the
    /// number of bytes.
    private long write(List<Write> writes) {
        var total = 0L;
        var batch = new Batch();
        for (var write : writes) {
            if (write.log().isClosed()) {
                write.done().onComplete(new IOException("the log was closed before the write"));
                continue;
            }
            var records = write.records().get();
            var bytes = 0L;
            for (var record : records) {
                bytes += Journal.diskBytes(record);
            }
            if (!journal.fitsInFrame(batch.bytes + bytes)) {
                commit(batch);
                batch = new Batch();
            }
            batch.records.addAll(records);
            batch.completions.add(write.done());
            batch.bytes += bytes;
            total += bytes;
        }
        commit(batch);
        return total;
    }

    private void commit(Batch batch) {
        if (batch.completions.isEmpty()) {
            return;
        }
        var failed = attempt(() -> cleaner.appendOutsideReserve(batch.records));
        if (failed == null) {
            cleaner.onChange();
        }
        batch.completions.forEach(done -> done.onComplete(failed));
    }

    private void clean(long writtenBytes) {
        attempt(() -> {
            if (cleaner.step(writtenBytes)) {
                onWork.run();
            }
        });
    }

    /// Returns why `change` failed, or null. A failed fsync is never retried, because the retry may
    /// falsely succeed.
    private @Nullable IOException attempt(DiskChange change) {
        if (failure == null) {
            try {
                change.run();
            } catch (DiskFullException full) {
                return full;
            } catch (IOException failed) {
                failure = failed;
            } catch (RuntimeException | Error failed) {
                failure = new IOException("the shared log failed: " + failed, failed);
            }
        }
        return failure;
    }

    void checkNotFailed() throws IOException {
        var failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /// Fails the queued requests, and closes the files. Close the groups' logs first.
    ///
    /// It repeats the state of every group, so that none is in doubt if an earlier record is
    /// corrupted while the host is down.
    @Override
    public void close() throws IOException {
        writer.lock();
        try {
            if (journal.lastSequence() > openedAt) {
                attempt(() -> cleaner.appendOutsideReserve(journal.states()));
            }
            if (failure == null) {
                recordEnd();
                recordEnd(); // Syncs, since nothing is new.
                failure = new IOException("the shared log is closed");
            }
        } finally {
            writer.unlock();
        }
        flush();
        journal.close();
    }

    private interface DiskChange {
        void run() throws IOException;
    }

    /// Writes of several groups that are appended together.
    private static final class Batch {
        private final List<GroupRecord> records = new ArrayList<>();
        private final List<Completion> completions = new ArrayList<>();
        private long bytes;
    }
}
