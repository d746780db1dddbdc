package io.balsa.kv.store.files;

import io.balsa.base.Disk;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueLoading.ValueSource;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.spi.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Every change of the store, with its value, in checksummed files in revision order.
///
/// Applying a revision appends its changes to the buffer of the *tail*, which is written behind;
/// the Raft log remains the only file that a write waits for. A full tail is *finished* in the
/// background: it gets a block table, an fsync and its final name, and never changes again. A
/// value's address is its revision and sub revision, which are the same on every member. Nothing in
/// memory holds a file position, so the [Cleaner] and repairs can replace files without touching
/// the index.
///
/// ## Invariants
///
/// - The files cover all revisions without a gap. They may overlap, since members end their files
///   at different revisions; any file that covers a revision can serve it.
/// - They hold all that the latest durable [Checkpoint] needs. So they are synced before a
///   checkpoint is written, and cleaned only as far as a durable one is compacted.
/// - Nothing is returned unverified. A file with a bad block is marked as damaged, serves its other
///   blocks, and is repaired record by record ([Rebuild]). So is one that is missing.
///
/// ## Threads
///
/// One thread appends. Reads take no lock that is held during an fsync, and may run on any thread
/// that can block. Whatever changes the directory holds `directoryLock`, which an append never
/// waits for.
///
/// ## Crashes
///
/// After a crash, the files are cut back to the checkpoint ([Recovery]), and the log replays the
/// rest. A file is replaced by renaming its durable successor and then deleting it, so a crash in
/// between leaves an overlap. Only a [FileTransfer] to a full disk may leave a missing file.
public final class RevisionFiles implements ValueSource, Closeable {
    private static final int BATCH_CHANGES = 1_024;

    /// A full disk is no error below this, because a committed command must be applied. Few can
    /// follow, since the Raft log is on the same disk.
    private static final long FULL_DISK_BUFFER_BYTES_MAX = 64 << 20;

    /// [#writeBehind] asks for a write after every mebibyte, by default.
    private static final int WRITES_PER_FILE = 64;

    final Disk disk;
    final long fileBytes;
    final Pins pins = new Pins();
    final Object directoryLock = new Object();

    /// Ordered by first revision. Replaced while holding this object's lock.
    private volatile List<RevisionFile> files = List.of();

    /// After this, no checkpoint can succeed. So the next append stops the member, whose restart
    /// writes the lost records again from the log.
    private volatile @Nullable IOException syncFailure;

    /// Saves one read of a value at a time an allocation, and a copy to the heap.
    private final AtomicReference<@Nullable ByteBuffer> spareBuffer =
            new AtomicReference<>(ByteBuffer.allocateDirect(BlockTable.BLOCK_BYTES_MAX));

    // Totals since the start. Their difference bounds what is only in memory.
    private final AtomicLong appendedBytes = new AtomicLong();
    private final AtomicLong writtenBytes = new AtomicLong();

    /// Counts the reads in progress that have begun since the last [#pendingReads].
    private volatile AtomicInteger reads = new AtomicInteger();

    private volatile long bufferedBytesMax = RevisionWriter.CHUNK_BYTES;
    private volatile Runnable requestWrite = () -> {};

    private @Nullable RevisionFile tail;
    private volatile long lastRevision = Checkpoint.NONE.revision();
    private volatile Checkpoint checkpoint = Checkpoint.NONE;

    /// False until a restore or the first append has decided what the directory's files are for.
    private volatile boolean isRecovered;

    private volatile LostChanges lost = LostChanges.NONE;

    /// Those of the checkpoint. After a crash, the log may replay commands that need any other.
    private volatile LostChanges storedLost = LostChanges.NONE;

    /// @param fileBytes the size at which a file is finished
    public RevisionFiles(Disk disk, long fileBytes) {
        this.disk = disk;
        this.fileBytes = fileBytes;
    }

    /// Switches to the files of a checkpoint, including those that were received for it. Called by
    /// the appending thread.
    public void restore(Checkpoint restored) throws IOException {
        synchronized (directoryLock) {
            endTail();
            syncUnlessFull();
            replace(files, new Recovery(disk, restored, !isRecovered).apply());
            checkpoint = restored;
            lastRevision = restored.revision();
            isRecovered = true;
        }
    }

    private void syncUnlessFull() throws IOException {
        try {
            for (var file : files) {
                if (!file.isFinished()) {
                    file.writer().sync();
                }
            }
        } catch (DiskFullException _) {
            // The transfer has synced what it relies on, and has brought all later revisions.
        }
    }

    /// Appends the changes of a later revision.
    ///
    /// @throws UncheckedIOException if the disk fails
    public void append(List<KeyChange> changes) {
        append(changes, true);
    }

    /// Appends one change of a backup, whose revisions may be too large for the heap.
    ///
    /// @param isLast whether it completes its revision
    public void importChange(KeyChange change, boolean isLast) throws IOException {
        append(List.of(change), isLast);
        if (tail == null) {
            sync(); // Frees the buffer of the full file.
        }
    }

    private void append(List<KeyChange> changes, boolean endsRevision) {
        try {
            if (!isRecovered) {
                restore(Checkpoint.NONE);
            }
            if (syncFailure != null) {
                throw new IOException(
                        "an fsync has failed: " + syncFailure.getMessage(), syncFailure);
            }
            var bytes = buffer(changes, endsRevision);
            var total = appendedBytes.addAndGet(bytes);
            if (total % Math.ceilDiv(fileBytes, WRITES_PER_FILE) < bytes) {
                requestWrite.run();
            }
            if (bufferedBytes() >= bufferedBytesMax) {
                writeUnlessFull();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "cannot write a revision file: " + failure.getMessage(), failure);
        }
    }

    /// Returns the size of their records.
    private synchronized long buffer(List<KeyChange> changes, boolean endsRevision)
            throws IOException {
        var file = tail != null ? tail : beginTail();
        var before = file.bytes();
        for (var i = 0; i < changes.size(); i++) {
            file.writer().append(changes.get(i), endsRevision && i == changes.size() - 1);
        }
        var after = file.bytes();
        if (endsRevision) {
            lastRevision = changes.getFirst().keyValue().modRevision();
            if (after >= fileBytes) {
                endTail();
            }
        }
        return after - before;
    }

    private void writeUnlessFull() throws IOException {
        try {
            writeBuffers();
        } catch (DiskFullException full) {
            if (bufferedBytes() > FULL_DISK_BUFFER_BYTES_MAX) {
                throw full;
            }
        }
    }

    /// Leaves writing to another thread. An append waits for the disk only beyond `bytesMax`.
    ///
    /// @param requestWrite makes that thread call [#write] soon
    void writeBehind(long bytesMax, Runnable requestWrite) {
        this.requestWrite = requestWrite;
        bufferedBytesMax = bytesMax;
    }

    /// Writes the buffers, unless they are small. The lock keeps a restore from taking a file away.
    void write() throws IOException {
        if (bufferedBytes() >= RevisionWriter.CHUNK_BYTES) {
            synchronized (directoryLock) {
                writeBuffers();
            }
        }
    }

    private void writeBuffers() throws IOException {
        var total = appendedBytes.get();
        for (var file : files) {
            file.flush();
        }
        writtenBytes.accumulateAndGet(total, Math::max);
    }

    long bufferedBytes() {
        return appendedBytes.get() - writtenBytes.get();
    }

    private RevisionFile beginTail() {
        var name = FileName.tail(lastRevision + 1);
        var file =
                RevisionFile.growing(
                        name, new RevisionWriter(disk, name, FileName.TAIL, new BlockTable()));
        tail = file;
        publish(List.of(), List.of(file));
        return file;
    }

    /// Lets the next [#sync] finish the tail.
    synchronized void endTail() {
        if (tail != null) {
            tail.endAt(lastRevision);
            tail = null;
        }
    }

    /// Makes the files cover all revisions up to this one, although the last have no changes. It
    /// ends the tail, because only the name of a finished file can say so.
    public void skipTo(long revision) throws IOException {
        if (!isRecovered) {
            restore(Checkpoint.NONE);
        }
        synchronized (this) {
            if (tail == null && revision > lastRevision) {
                beginTail();
            }
            lastRevision = revision;
            endTail();
        }
    }

    /// Writes the tail and finishes the other files, so that all can be read from the disk.
    void flush() throws IOException {
        synchronized (directoryLock) {
            for (var file : files) {
                if (file.name().isTail()) {
                    file.writer().flush();
                } else if (!file.isFinished()) {
                    sync(file);
                }
            }
        }
    }

    /// Makes every revision so far durable, and finishes the files that are full.
    public void sync() throws IOException {
        synchronized (directoryLock) {
            for (var file : files) {
                if (!file.isFinished()) {
                    sync(file);
                }
            }
        }
    }

    private void sync(RevisionFile file) throws IOException {
        var writer = file.writer();
        try {
            if (file.name().isTail()) {
                writer.sync();
            } else {
                file.finish();
            }
        } catch (IOException failure) {
            syncFailure = writer.hasFailed() ? failure : syncFailure;
            throw failure;
        }
    }

    /// The changes that the log has declared lost.
    public LostChanges lost() {
        return lost;
    }

    /// Called by the appending thread.
    public void setLost(LostChanges declared) {
        lost = declared;
    }

    LostChanges storedLost() {
        return storedLost;
    }

    @Override
    public boolean isLost(KeyValue keyValue) {
        return lost.contains(keyValue);
    }

    @Override
    public void read(KeyValue keyValue, ByteBuffer target) {
        if (isLost(keyValue)) {
            throw ValueUnavailableException.lost(keyValue);
        }
        var count = beginRead();
        try (var _ = pins.pin()) {
            var file = covering(keyValue.modRevision());
            if (file != null && file.isMissing() && readReceived(keyValue, target)) {
                return;
            }
            if (file != null && read(file, keyValue, target)) {
                return;
            }
            for (var other : openFiles()) {
                if (covers(other, keyValue.modRevision()) && read(other, keyValue, target)) {
                    return;
                }
            }
            throw new IOException("it has been compacted");
        } catch (IOException failure) {
            throw new ValueUnavailableException(keyValue, failure);
        } finally {
            count.decrementAndGet();
        }
    }

    /// A [FileTransfer] to a full disk deletes files before their successors are in use. These are
    /// opened for each read, since they may be deleted too, and an open file keeps its space.
    private boolean readReceived(KeyValue wanted, ByteBuffer target) throws IOException {
        for (var name : FileName.list(disk, FileName.RECEIVED)) {
            if (name.covers(wanted.modRevision())) {
                var file = RevisionFile.open(disk, name, FileName.RECEIVED);
                try {
                    if (read(file, wanted, target)) {
                        return true;
                    }
                } finally {
                    file.close();
                }
            }
        }
        return false;
    }

    private AtomicInteger beginRead() {
        var count = reads;
        count.incrementAndGet();
        return count;
    }

    BooleanSupplier pendingReads() {
        var begun = reads;
        reads = new AtomicInteger();
        return () -> begun.get() > 0;
    }

    /// The files in use, and then the retired ones, newest first. What a cleaned file lacks may be
    /// in either: in a file that it overlaps, or in one that it has replaced.
    private List<RevisionFile> openFiles() {
        return Stream.concat(files.stream(), pins.retired().reversed().stream()).toList();
    }

    /// Returns false if the file lacks the value.
    private boolean read(RevisionFile file, KeyValue wanted, ByteBuffer target) throws IOException {
        var table = file.table();
        var block = table.find(wanted.modRevision(), wanted.subRevision());
        var spare = spareBuffer.getAndSet(null);
        var buffer = spare != null ? spare : ByteBuffer.allocate(0);
        try {
            return file.readBlock(table, block, buffer, records -> copy(records, wanted, target));
        } finally {
            if (spare != null) {
                spareBuffer.setRelease(spare);
            }
        }
    }

    private static boolean copy(ChangeReader records, KeyValue wanted, ByteBuffer target)
            throws IOException {
        while (records.next()) {
            if (records.revision() == wanted.modRevision()
                    && records.subRevision() == wanted.subRevision()
                    && records.isPut()) {
                if (!records.hasValueOf(wanted)) {
                    throw new CorruptFileException("it has another value than the index");
                }
                records.writeValueTo(target);
                return true;
            }
        }
        return false;
    }

    private @Nullable RevisionFile covering(long revision) {
        var all = files;
        var low = 0;
        var high = all.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (all.get(middle).name().first() <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        while (low > 0 && !covers(all.get(low - 1), revision)) {
            low--;
        }
        return low == 0 ? null : all.get(low - 1);
    }

    private static boolean covers(RevisionFile file, long revision) {
        return file.name().covers(revision);
    }

    /// The changes of the first revisions between `first` and `last`: about `changesMax` changes,
    /// and at least one revision if there is any. If `first` was compacted before the caller's pin
    /// was taken, the result is undefined.
    ///
    /// @param revisionChangesMax a revision with more changes is large, and is returned alone
    /// @throws ValueUnavailableException if they cannot be read
    public List<RevisionChanges> changes(
            long first, long last, int changesMax, int revisionChangesMax) {
        var gap = lost.firstFrom(first);
        var intact = gap == null ? last : Math.min(last, gap.start().revision() - 1);
        var found =
                read(new ChangeBatch(this, revisionChangesMax, intact, changesMax), first, intact);
        if (gap != null && found.isEmpty() && intact < last) {
            throw ValueUnavailableException.lost(gap);
        }
        return found;
    }

    private List<RevisionChanges> read(ChangeBatch batch, long first, long last) {
        var count = beginRead();
        try (var _ = pins.pin()) {
            for (var next = Math.max(first, Checkpoint.FIRST_CHANGE);
                    next <= last && batch.revisions().isEmpty(); ) {
                var file = uncleaned(next);
                var end = file.name().last();
                batch.addFrom(file, next);
                next = Math.min(end, last) + 1;
            }
        } catch (IOException failure) {
            throw new ValueUnavailableException(first, failure);
        } finally {
            count.decrementAndGet();
        }
        return batch.revisions();
    }

    /// A file that has every change of `revision`, if necessary a retired one.
    private RevisionFile uncleaned(long revision) throws IOException {
        var file = covering(revision);
        if (file != null && file.name().cleanedAt() <= revision) {
            return file;
        }
        for (var other : openFiles()) {
            if (covers(other, revision) && other.name().cleanedAt() <= revision) {
                return other;
            }
        }
        throw new IOException("it has been compacted");
    }

    /// Passes the changes after revision `before`, up to `last`, to `consumer`.
    ///
    /// @throws ValueUnavailableException if they cannot be read
    public void forEachChange(long before, long last, Consumer<KeyChange> consumer) {
        for (var next = before + 1; ; ) {
            var some = changes(next, last, BATCH_CHANGES, BATCH_CHANGES);
            if (some.isEmpty()) {
                return;
            }
            some.forEach(revision -> revision.list().forEach(consumer));
            next = some.getLast().revision() + 1;
        }
    }

    /// See [Pin].
    public Pin pin() {
        return pins.pin();
    }

    /// See [Pin#freedIndexBytes].
    public void onIndexFreed(long bytes) {
        pins.freedIndexBytes.addAndGet(bytes);
    }

    boolean isDamaged() {
        return files.stream().anyMatch(RevisionFile::isDamaged);
    }

    /// In revision order.
    List<RevisionFile> list() {
        return files;
    }

    /// The last revision that was appended completely, or restored.
    long lastRevision() {
        return lastRevision;
    }

    /// The latest durable checkpoint.
    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /// Called once a checkpoint is durable.
    void onStored(Checkpoint stored, LostChanges declared) {
        synchronized (directoryLock) {
            storedLost = storedLost.with(declared.ranges());
            checkpoint = stored.revision() >= checkpoint.revision() ? stored : checkpoint;
        }
    }

    /// Readers switch to the `added` files, but the `removed` ones stay open for older pins.
    void replace(List<RevisionFile> removed, List<RevisionFile> added) {
        pins.retire(removed, () -> publish(removed, added));
    }

    private synchronized void publish(List<RevisionFile> removed, List<RevisionFile> added) {
        var gone = new HashSet<>(removed);
        files =
                Stream.concat(files.stream().filter(file -> !gone.contains(file)), added.stream())
                        .sorted(Comparator.comparingLong(file -> file.name().first()))
                        .toList();
    }

    /// Closes all files without an fsync of the tail, since the log can replay what is not durable.
    @Override
    public void close() throws IOException {
        synchronized (directoryLock) {
            try {
                flush(); // For a salvage that has nothing but the files.
            } catch (IOException _) {
                // The log has it all.
            }
            for (var file : openFiles()) {
                file.close();
            }
        }
    }
}
