package io.balsa.raft.host;

import io.balsa.raft.log.disk.Disk;

import java.io.IOException;
import java.nio.file.Path;

/// The directories of a host. The simulator replaces them.
public interface HostDisk {
    /// The files of a directory, which is created at the latest with its first file.
    Disk directory(String name) throws IOException;

    /// Durably deletes a directory, if it exists.
    void delete(String name) throws IOException;

    /// The path of a directory that its user creates. [#delete] deletes it too.
    Path path(String name) throws IOException;
}
