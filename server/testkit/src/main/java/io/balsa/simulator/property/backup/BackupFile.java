package io.balsa.simulator.property.backup;

import com.google.protobuf.ByteString;

import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/// The bytes of a backup, wherever they came from.
public record BackupFile(ByteString bytes) {
    static BackupFile read(SimulatedDisk disk, String name) throws IOException {
        try (var file = disk.open(name)) {
            var bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(0, bytes);
            return new BackupFile(ByteString.copyFrom(bytes.flip()));
        }
    }

    /// Opens it as a restore does.
    SnapshotFile open() throws IOException {
        var file = new SimulatedDisk(new SplittableRandom(0)).create("backup.db", bytes.size());
        file.write(0, bytes.asReadOnlyByteBuffer());
        return SnapshotFile.open(file, Progress.IGNORED, SnapshotFile.Checksum.REQUIRED);
    }
}
