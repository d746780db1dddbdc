package io.balsa.simulator.cluster;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.service.backup.BackupStorage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/// A member's backup directory, on a disk that loses power with the member.
public final class SimulatedBackups implements BackupStorage {
    private final SimulatedDisk disk;
    private Runnable onList = () -> {};
    private Consumer<String> onSaved = _ -> {};

    SimulatedBackups(SimulatedDisk disk) {
        this.disk = disk;
    }

    /// Sets the listeners, which see the member list the directory, and save a complete file.
    public void listen(Runnable onList, Consumer<String> onSaved) {
        this.onList = onList;
        this.onSaved = onSaved;
    }

    public SimulatedDisk disk() {
        return disk;
    }

    @Override
    public List<String> list() throws IOException {
        onList.run();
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
        onSaved.accept(name);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }
}
