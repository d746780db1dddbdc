package io.balsa.raft.host;

import io.balsa.raft.log.disk.Disk;

import java.io.IOException;

/// The directories of a host. The simulator replaces them.
public interface HostDisk {
    /// The files of a directory, which is created at the latest with its first file.
    Disk directory(String name) throws IOException;

    /// Durably deletes a directory, if it exists.
    void delete(String name) throws IOException;
}
