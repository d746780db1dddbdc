package io.balsa.server.service.backup.snapshot;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/// A stable external merge sort, for more key-values than fit in the heap.
///
/// Whenever its share of the heap is full, it appends a sorted run to a temporary file.
final class SortedKeyValues implements Closeable {
    private static final int BUFFER_BYTES_MIN = 1 << 10;
    private static final int BUFFER_BYTES_MAX = 1 << 16;

    private final Comparator<KeyValue> order;
    private final SortSpace space;
    private final List<KeyValue> inHeap = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private @Nullable ScratchFile file;
    private long heapBytes;
    private long size;

    /// A sorted run between two file positions.
    private record Run(long start, long end, int keyValues, long checksum) {}

    /// Key-values in any order.
    @FunctionalInterface
    interface Source {
        void forEach(Consumer<KeyValue> consumer) throws IOException;
    }

    private SortedKeyValues(Comparator<KeyValue> order, SortSpace space) {
        this.order = order;
        this.space = space;
    }

    /// @param order must not depend on values
    /// @throws IOException also if there is not enough disk space
    static SortedKeyValues of(Source source, Comparator<KeyValue> order, SortSpace space)
            throws IOException {
        var sorted = new SortedKeyValues(order, space);
        try {
            sorted.addAll(source);
            return sorted;
        } catch (IOException | RuntimeException failure) {
            sorted.close();
            throw failure;
        }
    }

    private void addAll(Source source) throws IOException {
        try {
            source.forEach(this::add);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
        if (runs.isEmpty()) {
            inHeap.sort(order);
        } else if (!inHeap.isEmpty()) {
            writeRun();
        }
    }

    private void add(KeyValue keyValue) {
        inHeap.add(keyValue);
        size++;
        heapBytes += 120 + keyValue.bytes();
        if (heapBytes > space.heapBytesMax()) {
            try {
                writeRun();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private void writeRun() throws IOException {
        if (file == null) {
            file = space.files().create();
        }
        var start = file.size();
        var checked = new CheckedOutputStream(file.append(heapBytes), new CRC32C());
        var out = new DataOutputStream(new BufferedOutputStream(checked, BUFFER_BYTES_MAX));
        inHeap.sort(order);
        for (var keyValue : inHeap) {
            out.writeInt(keyValue.key().size());
            out.write(keyValue.key().array());
            out.writeLong(keyValue.createRevision());
            out.writeLong(keyValue.modRevision());
            out.writeLong(keyValue.version());
            out.writeLong(keyValue.lease());
            out.writeInt(keyValue.subRevision());
            out.writeInt(keyValue.value().size());
            out.write(keyValue.value().array());
        }
        out.flush();
        runs.add(new Run(start, file.size(), inHeap.size(), checked.getChecksum().getValue()));
        inHeap.clear();
        heapBytes = 0;
    }

    /// The number of key-values.
    long size() {
        return size;
    }

    /// Passes all key-values to `consumer`, in order. May be called repeatedly.
    void forEach(Consumer<KeyValue> consumer) throws IOException {
        if (file == null) {
            inHeap.forEach(consumer);
            return;
        }
        var bufferBytes =
                Math.clamp(space.heapBytesMax() / runs.size(), BUFFER_BYTES_MIN, BUFFER_BYTES_MAX);
        var readers = new PriorityQueue<RunReader>(this::compare);
        for (var run : runs) {
            readers.add(new RunReader(file, run, bufferBytes));
        }
        while (!readers.isEmpty()) {
            var first = readers.remove();
            consumer.accept(first.take());
            if (first.remaining > 0) {
                readers.add(first);
            }
        }
    }

    private int compare(RunReader one, RunReader other) {
        var byOrder = order.compare(one.next, other.next);
        return byOrder != 0 ? byOrder : Long.compare(one.run.start, other.run.start);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private static IOException corrupt() {
        return new IOException("a temporary file is corrupt: check the disk");
    }

    /// Reads the key-values of a run.
    private static final class RunReader {
        private final Run run;
        private final DataInputStream in;
        private int remaining;

        /// Without its value, because a large one from each run would fill the heap.
        private KeyValue next;

        RunReader(ScratchFile file, Run run, int bufferBytes) throws IOException {
            this.run = run;
            this.in =
                    new DataInputStream(
                            new BufferedInputStream(new RunInput(file, run), bufferBytes));
            this.remaining = run.keyValues;
            this.next = readUpToValue();
        }

        KeyValue take() throws IOException {
            var keyValue =
                    new KeyValue(
                            next.key(),
                            readBytes(),
                            next.createRevision(),
                            next.modRevision(),
                            next.version(),
                            next.lease(),
                            next.subRevision());
            remaining--;
            if (remaining > 0) {
                next = readUpToValue();
            } else if (in.read() >= 0) {
                throw corrupt();
            }
            return keyValue;
        }

        private KeyValue readUpToValue() throws IOException {
            return new KeyValue(
                    readBytes(),
                    Bytes.EMPTY,
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readInt());
        }

        private Bytes readBytes() throws IOException {
            var count = in.readInt();
            if (count < 0 || count > run.end - run.start) {
                throw corrupt();
            }
            var bytes = new byte[count];
            in.readFully(bytes);
            return Bytes.owning(bytes);
        }
    }

    /// The bytes of a run. They are verified, or a backup would put a valid checksum on corrupt
    /// data.
    private static final class RunInput extends InputStream {
        private final ScratchFile file;
        private final Run run;
        private final CRC32C checksum = new CRC32C();
        private long position;

        RunInput(ScratchFile file, Run run) {
            this.file = file;
            this.run = run;
            this.position = run.start;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (position == run.end) {
                return -1;
            }
            var wanted = (int) Math.min(length, run.end - position);
            var count = file.read(position, ByteBuffer.wrap(target, offset, wanted));
            if (count < 0) {
                throw corrupt();
            }
            checksum.update(target, offset, count);
            position += count;
            if (position == run.end && checksum.getValue() != run.checksum) {
                throw corrupt();
            }
            return count;
        }
    }
}
