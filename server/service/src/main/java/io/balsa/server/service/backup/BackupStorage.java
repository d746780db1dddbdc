package io.balsa.server.service.backup;

import io.balsa.raft.log.disk.FileDisk;

import java.io.IOException;
import java.util.List;

/// The directory that scheduled backups are saved in. Its methods may block.
public interface BackupStorage {
    /// The names of its files; none if it does not exist yet.
    List<String> list() throws IOException;

    /// Saves a file, which appears only when it is complete and durable.
    ///
    /// @param unfinished its name until then
    void save(String unfinished, String name, FileDisk.Content content) throws IOException;

    void delete(String name) throws IOException;
}
