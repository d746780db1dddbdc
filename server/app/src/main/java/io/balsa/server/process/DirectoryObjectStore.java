package io.balsa.server.process;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.server.service.backup.archive.DamagedObjectException;
import io.balsa.server.service.backup.archive.ObjectStore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;

/// An object store in a directory, which is created if necessary. Several members may share it.
record DirectoryObjectStore(Path root) implements ObjectStore {
    private static final String UNFINISHED = ".part";

    /// An unfinished file that is this old was left by a crash.
    private static final Duration ABANDONED = Duration.ofDays(1);

    @Override
    public void put(String name, byte[] content) throws IOException {
        var file = root.resolve(name).toAbsolutePath();
        FileDisk.createDirectory(requireNonNull(file.getParent()));
        FileDisk.save(root.resolve(name + UNFINISHED), file, out -> out.write(content));
    }

    @Override
    public byte[] get(String name) throws IOException {
        try {
            return Files.readAllBytes(root.resolve(name));
        } catch (NoSuchFileException _) {
            throw DamagedObjectException.missing(name);
        }
    }

    @Override
    public List<String> list(String directory, String after, int namesMax) throws IOException {
        return names(root.resolve(directory)).stream()
                .filter(name -> name.compareTo(after) > 0 && !name.endsWith(UNFINISHED))
                .sorted()
                .limit(namesMax)
                .toList();
    }

    private static List<String> names(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    @Override
    public void delete(List<String> names) throws IOException {
        var directories = new HashSet<Path>();
        for (var name : names) {
            var file = root.resolve(name).toAbsolutePath();
            if (Files.deleteIfExists(file)) {
                directories.add(requireNonNull(file.getParent()));
            }
        }
        for (var directory : directories) {
            deleteAbandoned(directory);
            FileDisk.sync(directory);
        }
    }

    private static void deleteAbandoned(Path directory) throws IOException {
        var cutoff = Instant.now().minus(ABANDONED).toEpochMilli();
        for (var name : names(directory)) {
            var file = directory.resolve(name);
            if (name.endsWith(UNFINISHED) && file.toFile().lastModified() < cutoff) {
                Files.deleteIfExists(file);
            }
        }
    }
}
