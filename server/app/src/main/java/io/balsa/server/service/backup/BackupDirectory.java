package io.balsa.server.service.backup;

import io.balsa.raft.log.disk.FileDisk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;

/// The backups of one member, with timestamps in their names: `member-1-20261220T180000Z.db`. Other
/// files in the directory are ignored.
final class BackupDirectory {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final String SUFFIX = ".db";
    private static final String UNFINISHED = ".part";

    private final Path directory;
    private final String prefix;

    /// @param member the member id, because several members may share the directory
    BackupDirectory(Path directory, long member) {
        this.directory = directory;
        this.prefix = "member-" + member + "-";
    }

    /// Saves a backup. The file appears only when it is complete and durable.
    Path save(Instant now, FileDisk.Content content) throws IOException {
        Files.createDirectories(directory);
        var file = directory.resolve(prefix + TIME.format(now) + SUFFIX);
        FileDisk.save(directory.resolve(prefix + UNFINISHED), file, content);
        return file;
    }

    /// Deletes the oldest backups, so that `count` are left.
    void keep(int count) throws IOException {
        var all = all();
        for (var file : all.subList(0, Math.max(0, all.size() - count))) {
            Files.delete(file);
        }
    }

    /// When the newest backup was made; null if there is none.
    @Nullable Instant newest() throws IOException {
        var all = all();
        return all.isEmpty() ? null : timeOf(all.getLast());
    }

    private List<Path> all() throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> timeOf(file) != null).sorted().toList();
        }
    }

    /// Null if the file is not a backup of this member.
    private @Nullable Instant timeOf(Path file) {
        var name = file.getFileName().toString();
        if (!name.startsWith(prefix) || !name.endsWith(SUFFIX)) {
            return null;
        }
        try {
            var time = name.substring(prefix.length(), name.length() - SUFFIX.length());
            return TIME.parse(time, Instant::from);
        } catch (DateTimeParseException _) {
            return null;
        }
    }
}
