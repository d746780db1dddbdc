package io.balsa.server.service.backup;

import io.balsa.raft.log.disk.FileDisk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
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

    private final BackupStorage directory;
    private final String prefix;

    /// @param member the member id, because several members may share the directory
    BackupDirectory(BackupStorage directory, long member) {
        this.directory = directory;
        this.prefix = "member-" + member + "-";
    }

    /// Saves a backup. The file appears only when it is complete and durable.
    String save(Instant now, FileDisk.Content content) throws IOException {
        var name = prefix + TIME.format(now) + SUFFIX;
        directory.save(prefix + UNFINISHED, name, content);
        return name;
    }

    /// Deletes the oldest backups, so that `count` are left.
    void keep(int count) throws IOException {
        var all = all();
        for (var file : all.subList(0, Math.max(0, all.size() - count))) {
            directory.delete(file);
        }
    }

    /// When the newest backup was made; null if there is none.
    @Nullable Instant newest() throws IOException {
        var all = all();
        return all.isEmpty() ? null : timeOf(all.getLast());
    }

    private List<String> all() throws IOException {
        return directory.list().stream().filter(name -> timeOf(name) != null).sorted().toList();
    }

    /// Null if the file is not a backup of this member.
    private @Nullable Instant timeOf(String name) {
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
