package io.balsa.raft.node.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.File;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// The list of the files that a snapshot refers to. It is fetched like one of them, as is the
/// snapshot itself, and both have names that identify their content.
///
/// Each file is the length of its name (one byte), the name in UTF-8, and its size (eight bytes,
/// big-endian).
final class Manifest {
    /// The receiver holds it in memory. This is enough for 100,000 of the longest names.
    static final int BYTES_MAX = 32 << 20;

    private Manifest() {}

    static File fileOf(SnapshotId snapshot) {
        var last = snapshot.last();
        return new File(
                "/snapshot-%d-%d-%d-%08x"
                        .formatted(
                                snapshot.after(), last.index(), last.term(), snapshot.checksum()),
                snapshot.bytes());
    }

    static File fileOf(ByteBuffer manifest) {
        var checksum = new CRC32C();
        checksum.update(manifest.duplicate());
        return new File("/manifest-%08x".formatted(checksum.getValue()), manifest.remaining());
    }

    /// @throws IOException if a name or the list is too long
    static ByteBuffer encode(List<File> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        for (var file : files) {
            var name = file.name().getBytes(UTF_8);
            if (name.length > StateFiles.NAME_BYTES_MAX) {
                throw new IOException("the name of a file is too long: " + file.name());
            }
            out.writeByte(name.length);
            out.write(name);
            out.writeLong(file.bytes());
        }
        if (bytes.size() > BYTES_MAX) {
            throw new IOException("the state machine has too many files: " + files.size());
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /// @throws IOException if `content` is not that of `manifest`, or is malformed
    static List<File> decode(File manifest, ByteBuffer content) throws IOException {
        if (!fileOf(content).equals(manifest)) {
            throw new IOException("the manifest does not match its checksum");
        }
        var files = new ArrayList<File>();
        try {
            for (var rest = content.duplicate(); rest.hasRemaining(); ) {
                var name = new byte[Byte.toUnsignedInt(rest.get())];
                rest.get(name);
                var file =
                        new File(
                                UTF_8.newDecoder().decode(ByteBuffer.wrap(name)).toString(),
                                rest.getLong());
                if (file.bytes() < 0) {
                    throw new IOException("the manifest has a file of negative size");
                }
                files.add(file);
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("the manifest is truncated", e);
        }
        return files;
    }
}
