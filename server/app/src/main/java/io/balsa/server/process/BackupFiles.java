package io.balsa.server.process;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.server.service.backup.BackupStorage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Stores backups in a directory, which is created if necessary.
public record BackupFiles(Path directory) implements BackupStorage {
    @Override
    public List<String> list() throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public void save(String unfinished, String name, FileDisk.Content content) throws IOException {
        Files.createDirectories(directory);
        FileDisk.save(directory.resolve(unfinished), directory.resolve(name), content);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(directory.resolve(name));
    }
}
