package io.balsa.raft.node.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage.FileOffer;
import io.balsa.raft.node.StateFiles;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// The layout of offered files as one stream of bytes: first their list, then the content of each.
/// So a list of any length is sent in chunks, small files share a chunk, and a single position
/// describes a transfer.
///
/// In the list, each file is the length of its name (one byte), the name in UTF-8, and its size
/// (eight bytes, big-endian).
final class FileStream {
    private static final int NAME_BYTES_MAX = 255;

    private final List<StateFiles.File> files;
    private final ByteBuffer list;

    /// The position of each file, and finally the end of the stream.
    private final long[] starts;

    private FileStream(List<StateFiles.File> files, ByteBuffer list) throws IOException {
        this.files = List.copyOf(files);
        this.list = list;
        starts = new long[files.size() + 1];
        starts[0] = list.limit();
        for (var index = 0; index < files.size(); index++) {
            starts[index + 1] = starts[index] + file(index).bytes();
            if (starts[index + 1] < starts[index]) {
                throw new IOException("an offered file has an invalid size: " + file(index));
            }
        }
    }

    /// @throws IOException if a name or the list is too long
    static FileStream of(List<StateFiles.File> files) throws IOException {
        var bytes = 0L;
        for (var file : files) {
            var nameBytes = file.name().getBytes(UTF_8).length;
            if (nameBytes > NAME_BYTES_MAX) {
                throw new IOException("the name of a file is too long: " + file.name());
            }
            bytes += Byte.BYTES + nameBytes + Long.BYTES;
        }
        if (bytes > FileOffer.LIST_BYTES_MAX) {
            throw new IOException("the state machine has too many files: " + files.size());
        }
        var list = ByteBuffer.allocate((int) bytes);
        for (var file : files) {
            var name = file.name().getBytes(UTF_8);
            list.put((byte) name.length).put(name).putLong(file.bytes());
        }
        return new FileStream(files, list.flip());
    }

    /// @throws IOException if `list` is not that of `offer`
    static FileStream parse(FileOffer offer, ByteBuffer list) throws IOException {
        var files = new ArrayList<StateFiles.File>();
        try {
            for (var rest = list.duplicate(); rest.hasRemaining(); ) {
                var name = new byte[Byte.toUnsignedInt(rest.get())];
                rest.get(name);
                files.add(new StateFiles.File(new String(name, UTF_8), rest.getLong()));
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("the list of offered files is truncated", e);
        }
        var stream = new FileStream(files, list);
        if (!stream.offer(offer.term(), offer.snapshot()).equals(offer)) {
            throw new IOException("the list of offered files does not match the offer");
        }
        return stream;
    }

    FileOffer offer(long term, SnapshotId snapshot) {
        var sum = new CRC32C();
        sum.update(list.duplicate());
        var bytes = starts[files.size()];
        return new FileOffer(term, snapshot, list.limit(), bytes, (int) sum.getValue());
    }

    /// The list's bytes from `position` on, at most `bytesMax` of them.
    ByteBuffer list(int position, int bytesMax) {
        return list.slice(position, Math.min(bytesMax, list.limit() - position));
    }

    List<StateFiles.File> files() {
        return files;
    }

    StateFiles.File file(int index) {
        return files.get(index);
    }

    /// The position of a file; the end of the stream for the index after the last.
    long start(int index) {
        return starts[index];
    }

    /// The index of the file that contains `position`; -1 within the list.
    int indexAt(long position) {
        var found = Arrays.binarySearch(starts, position);
        var index = found >= 0 ? found : -found - 2;
        while (starts[index + 1] == position) {
            index++; // Skips empty files.
        }
        return index;
    }
}
