package io.balsa.kv.store.files;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.raft.spi.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Frees the disk space of compacted values. It copies the surviving records of adjacent files into
/// a new one, and deletes them. Most values die in the order in which they were written, so most
/// files are deleted without being read; cold values collect in files of their own.
///
/// A file is cleaned once a third of it is dead, which bounds the files to one and a half times
/// their live bytes. Guarded by the directory lock, except for [#plan].
final class Cleaner {
    private static final int DEAD_DIVISOR = 3;

    /// Files below this fraction of the full size are merged with their neighbors.
    private static final int SMALL_DIVISOR = 16;

    /// The least that a record takes beyond its key and value.
    private static final int RECORD_BYTES = 24;

    /// Large fsyncs would delay those of the Raft log.
    private static final long UNSYNCED_BYTES_MAX = 4 << 20;

    private final RevisionFiles files;
    private final Deque<Merge> merges = new ArrayDeque<>();
    private volatile long pendingBytes;
    private final AtomicLong writtenBytes = new AtomicLong();

    Cleaner(RevisionFiles files) {
        this.files = files;
    }

    /// A file, and what survives of the revisions from its first to `last`.
    private static final class Input {
        final RevisionFile file;
        final long last;

        final Survivors survivors = new Survivors();
        long liveBytes;

        Input(RevisionFile file, long last) {
            this.file = file;
            this.last = last;
        }

        void add(KeyValue survivor) {
            survivors.add(survivor);
            liveBytes += RECORD_BYTES + survivor.bytes();
        }

        boolean isThin() {
            return (file.bytes() - liveBytes) * DEAD_DIVISOR >= file.bytes()
                    && (file.bytes() > BlockTable.EMPTY_FILE_BYTES || file.isDamaged());
        }
    }

    /// Replaces the merges that have not begun. Takes a pass over the index.
    ///
    /// @param survivors the key-values at the compacted revision of `checkpoint`
    void plan(Checkpoint checkpoint, Consumer<Consumer<KeyValue>> survivors) throws IOException {
        var compacted = checkpoint.compactedRevision();
        var inputs = inputs(checkpoint);
        if (!inputs.isEmpty()) {
            survivors.accept(keyValue -> {
                var input = inputs.floorEntry(keyValue.modRevision());
                if (input != null
                        && keyValue.modRevision() < compacted
                        && keyValue.modRevision() <= input.getValue().last) {
                    input.getValue().add(keyValue);
                }
            });
        }
        synchronized (files.directoryLock) {
            merges.removeIf(merge -> merge.output == null);
            var busy = merges.isEmpty() ? List.<RevisionFile>of() : merges.getFirst().inputFiles();
            inputs.values().removeIf(input -> busy.contains(input.file));
            group(inputs.values(), compacted);
            countPending();
        }
    }

    /// The finished files that have compacted revisions, by first revision.
    private NavigableMap<Long, Input> inputs(Checkpoint checkpoint) throws IOException {
        var compacted = checkpoint.compactedRevision();
        var all = files.list();
        if (!all.isEmpty()
                && all.getLast().name().first() < compacted
                && !isSmall(all.getLast().bytes())) {
            try {
                files.endTail();
                files.sync();
            } catch (DiskFullException _) {
                // The other files make room, and the next plan has this one.
            }
        }
        var inputs = new TreeMap<Long, Input>();
        for (var i = 0; i < all.size(); i++) {
            var name = all.get(i).name();
            var last =
                    i + 1 < all.size()
                            ? Math.min(name.last(), all.get(i + 1).name().first() - 1)
                            : name.last();
            if (all.get(i).isFinished()
                    && (last < compacted || !hasDamagedTable(all.get(i)))
                    && name.first() < compacted
                    && name.first() <= last
                    && name.last() <= checkpoint.revision()
                    && name.cleanedAt() < compacted) {
                var input = new Input(all.get(i), last);
                if (last >= compacted) {
                    var table = input.file.table();
                    input.liveBytes =
                            input.file.bytes() - table.position(table.find(compacted, -1));
                }
                inputs.put(name.first(), input);
            }
        }
        return inputs;
    }

    private static boolean hasDamagedTable(RevisionFile file) {
        if (!file.isDamaged()) {
            return false;
        }
        try {
            var _ = file.table();
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    private boolean isSmall(long bytes) {
        return bytes < files.fileBytes / SMALL_DIVISOR;
    }

    /// Makes a merge of each run of adjacent thin or small files whose survivors fit in one file.
    ///
    /// A damaged file can be copied if nothing survives in its bad blocks. That is tried in a merge
    /// of its own, so that a failure does not affect its neighbors.
    private void group(Collection<Input> inputs, long compacted) {
        var run = new ArrayList<Input>();
        var runBytes = 0L;
        for (var input : inputs) {
            if (input.file.isDamaged() && input.liveBytes > 0) {
                merges.add(new Merge(List.of(input), compacted));
                continue;
            }
            if (!input.isThin() && !isSmall(input.file.bytes())) {
                continue;
            }
            if (!run.isEmpty()
                    && (run.getLast().last + 1 != input.file.name().first()
                            || runBytes + input.liveBytes > files.fileBytes)) {
                endRun(run, compacted);
                runBytes = 0;
            }

            run.add(input);
            runBytes += input.liveBytes;
        }
        endRun(run, compacted);
    }

    private void endRun(List<Input> run, long compacted) {
        if (run.size() > 1 || (run.size() == 1 && run.getFirst().isThin())) {
            merges.add(new Merge(List.copyOf(run), compacted));
        }
        run.clear();
    }

    /// Cleans until it has dropped about `bytesMax` bytes or finished a file. Returns false if
    /// nothing was left to do, or nothing fits on the disk.
    ///
    /// @throws IOException if a file is damaged, which the next plan tries again, or if the disk is
    ///   full
    boolean clean(long bytesMax) throws IOException {
        if (!merges.isEmpty() && merges.getFirst().lacksSpace()) {
            split();
        }
        var merge = merges.peek();
        if (merge == null || merge.lacksSpace()) {
            return false;
        }
        var isOver = true;
        try {
            isOver = !merge.isValid() || merge.advance(bytesMax);
        } catch (DiskFullException full) {
            split();
            if (merge.inputs.size() == 1) { // Otherwise go on before others take its space.
                throw full;
            }
        } finally {
            if (isOver) {
                merges.remove(merge);
                merge.discardOutput();
            }
            countPending();
        }
        return true;
    }

    /// Replaces all merges by those of single files, the one with the least to copy first. A full
    /// disk allows no checkpoint, so there may be no new plan until cleaning has freed space.
    private void split() {
        var singles = new ArrayList<Merge>();
        for (var merge : merges) {
            for (var input : merge.inputs) {
                if (input.isThin() || input.file.isDamaged()) {
                    singles.add(new Merge(List.of(input), merge.name.cleanedAt()));
                }
            }
        }
        singles.sort(Comparator.comparingLong(Merge::liveBytes));
        merges.clear();
        merges.addAll(singles);
        countPending();
    }

    private void countPending() {
        pendingBytes =
                merges.stream()
                        .flatMap(merge -> merge.inputs.stream())
                        .mapToLong(input -> Math.max(0, input.file.bytes() - input.liveBytes))
                        .sum();
    }

    /// The bytes that the planned merges will free.
    long pendingBytes() {
        return pendingBytes;
    }

    /// The bytes of all files that it has written.
    long writtenBytes() {
        return writtenBytes.get();
    }

    void close() throws IOException {
        while (!merges.isEmpty()) {
            merges.remove().discardOutput();
        }
    }

    /// A pass over one input. It does not read the blocks of which nothing survives.
    private static final class Copy {
        private final Input input;
        private final long compacted;
        private final BlockTable table;
        private final Survivors.Places survivors;

        /// The first block that may have uncompacted revisions.
        private final int firstUncompacted;

        private ByteBuffer buffer = ByteBuffer.allocate(0);
        private int nextBlock;

        Copy(Input input, long compacted) throws IOException {
            this.input = input;
            this.compacted = compacted;
            this.table = input.liveBytes == 0 ? new BlockTable() : input.file.readTable();
            this.survivors = input.survivors.locate(table);
            this.firstUncompacted =
                    input.last < compacted ? table.blocks() : table.find(compacted, -1);
        }

        boolean hasNextBlock() {
            return nextBlock < table.blocks();
        }

        /// Returns the bytes that it has dropped. Copying counts a little too, so that a step is
        /// short even if everything survives.
        long copyNextBlock(RevisionWriter writer) throws IOException {
            var block = nextBlock++;
            var bytes = table.blockBytes(block);
            var before = writer.table().end();
            if (block >= firstUncompacted || survivors.hasAnyIn(block)) {
                buffer = bytes <= buffer.capacity() ? buffer : ByteBuffer.allocate(bytes);
                for (var records = input.file.verifiedBlock(table, block, buffer);
                        records.next(); ) {
                    if (survives(records)) {
                        writer.append(records);
                    }
                }
            }
            return Math.max(bytes - (writer.table().end() - before), bytes / DEAD_DIVISOR);
        }

        private boolean survives(ChangeReader record) {
            return record.revision() <= input.last
                    && (ValueAddress.startOf(compacted).isBefore(record.after())
                            || survivors.contains(record));
        }
    }

    /// The cleaning of adjacent files into one.
    private final class Merge {
        final List<Input> inputs;
        private final FileName name;
        @Nullable RevisionFile output;

        private int index;
        private @Nullable Copy copy;

        Merge(List<Input> inputs, long compacted) {
            var first = inputs.getFirst().file.name().first();
            this.inputs = inputs;
            this.name = new FileName(first, inputs.getLast().last, compacted);
        }

        long liveBytes() {
            return inputs.stream().mapToLong(input -> input.liveBytes).sum();
        }

        /// Whether it has not begun, and would fail.
        boolean lacksSpace() {
            return output == null && liveBytes() > files.disk.freeBytes();
        }

        List<RevisionFile> inputFiles() {
            return inputs.stream().map(input -> input.file).toList();
        }

        /// Whether its inputs are still in use, and other files have the revisions that it leaves
        /// out. A restore or a repair may have changed the files since it was planned.
        boolean isValid() {
            var inputFiles = inputFiles();
            if (!files.list().containsAll(inputFiles)) {
                return false;
            }
            var others = files.list().stream().filter(file -> !inputFiles.contains(file));
            var remaining =
                    Stream.concat(Stream.of(name), others.map(RevisionFile::name))
                            .sorted(FileName.ORDER)
                            .toList();
            return inputFiles.stream().allMatch(file -> file.name().isCoveredBy(remaining));
        }

        /// Returns true once the output has replaced the inputs.
        boolean advance(long bytesMax) throws IOException {
            if (output == null) {
                output =
                        RevisionFile.growing(
                                name,
                                new RevisionWriter(
                                        files.disk, name, FileName.CLEANING, new BlockTable()));
            }
            var writer = output.writer();
            for (var bytes = 0L; index < inputs.size() && bytes < bytesMax; ) {
                bytes += copyNextBlock(inputs.get(index), writer);
            }
            writer.flush();
            if (writer.unsyncedBytes() >= UNSYNCED_BYTES_MAX) {
                writer.sync();
            }
            if (index < inputs.size()) {
                return false;
            }
            output.finish();
            writtenBytes.addAndGet(output.bytes());
            files.replace(inputFiles(), List.of(output));
            output = null;
            for (var input : inputFiles()) {
                files.disk.delete(input.name().toString());
            }
            return true;
        }

        /// Returns its progress in bytes.
        private long copyNextBlock(Input input, RevisionWriter writer) throws IOException {
            if (copy == null) {
                copy = new Copy(input, name.cleanedAt());
            }
            if (copy.hasNextBlock()) {
                return copy.copyNextBlock(writer);
            }
            index++;
            copy = null;
            return 0;
        }

        void discardOutput() throws IOException {
            if (output != null) {
                output.close();
                files.disk.delete(name.with(FileName.CLEANING));
            }
        }
    }

    /// The puts in one file that outlive a compaction. Not thread-safe.
    static final class Survivors {
        private long[] revisions = {};
        private int[] subRevisions = {};
        private int count;

        /// Where the survivors are in their file.
        static final class Places {
            private final BitSet blocks = new BitSet();

            /// Sorted hashes of the addresses. A collision would only keep a dead record.
            private final long[] addresses;

            private Places(int count) {
                addresses = new long[count];
            }

            boolean hasAnyIn(int block) {
                return blocks.get(block);
            }

            boolean contains(ChangeReader record) {
                var address = address(record.revision(), record.subRevision());
                return record.isPut() && Arrays.binarySearch(addresses, address) >= 0;
            }
        }

        void add(KeyValue survivor) {
            if (count == revisions.length) {
                revisions = Arrays.copyOf(revisions, 8 + count + count / 2);
                subRevisions = Arrays.copyOf(subRevisions, revisions.length);
            }
            revisions[count] = survivor.modRevision();
            subRevisions[count++] = survivor.subRevision();
        }

        Places locate(BlockTable table) {
            var places = new Places(count);
            for (var i = 0; i < count; i++) {
                places.blocks.set(table.find(revisions[i], subRevisions[i]));
                places.addresses[i] = address(revisions[i], subRevisions[i]);
            }
            Arrays.sort(places.addresses);
            return places;
        }

        private static long address(long revision, int subRevision) {
            return StateHash.mix(StateHash.mix(0, revision), subRevision);
        }
    }
}
