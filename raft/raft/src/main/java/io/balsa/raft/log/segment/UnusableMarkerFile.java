package io.balsa.raft.log.segment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.Disk;
import io.balsa.raft.spi.CorruptLogException;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The file `unusable.txt`, which prevents a log from being opened again. It contains the reason,
/// for operators.
public final class UnusableMarkerFile {
    static final String NAME = "unusable.txt";

    private UnusableMarkerFile() {}

    /// Durable when this returns. After a crash before that, the file may exist without the reason.
    public static void write(Disk disk, String reason) throws IOException {
        try (var file = disk.grow(NAME)) {
            file.append(UTF_8.encode(reason + "\n"));
            file.sync();
        }
    }

    /// Does nothing if there is no such file.
    ///
    /// @throws CorruptLogException when there is one
    public static void check(Disk disk) throws IOException {
        if (!disk.exists(NAME)) {
            return;
        }
        try (var file = disk.open(NAME)) {
            var reason = ByteBuffer.allocate((int) file.size());
            file.read(0, reason);
            throw CorruptLogException.unusable(
                    ("this member's data must not be used again, according to %s in"
                                    + " its log directory: %s")
                            .formatted(NAME, UTF_8.decode(reason.flip()).toString().strip()));
        }
    }
}
