package io.balsa.simulator.cluster;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.service.backup.BackupStorage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// A member's backup directory, on a disk that loses power with the member.
public record SimulatedBackups(SimulatedDisk disk) implements BackupStorage {
    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public void save(String unfinished, String name, FileDisk.Content content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        content.writeTo(bytes);
        disk.delete(unfinished);
        try (var file = disk.grow(unfinished)) {
            file.append(ByteBuffer.wrap(bytes.toByteArray()));
            file.sync();
        }
        disk.rename(unfinished, name);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }
}
