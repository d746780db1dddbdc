package io.balsa.server.features.backup.archive;

import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.util.List;

/// Where a backup is kept: a bucket or a directory. Names are paths with `/`. Thread-safe; all
/// methods may block, but not without a timeout if the store is remote.
///
/// Backups rely only on an object appearing whole or not at all. They use no conditional writes,
/// and never store different content under one name.
public interface ObjectStore extends AutoCloseable {
    /// Stores an object durably. If this fails, the object may still appear, even later.
    void put(String name, byte[] content) throws IOException;

    /// The content of an object.
    ///
    /// @throws DamagedObjectException if it does not exist
    byte[] get(String name) throws IOException;

    /// Announces that [#get] will soon be called, so that the store can hide its latency.
    default void prefetch(String name) {}

    /// The objects and subdirectories of a directory, sorted, without the directory's own name.
    ///
    /// @param directory ends with `/`; empty for the top
    /// @param after only names that sort after this one
    List<String> list(String directory, String after, int namesMax) throws IOException;

    /// All objects and subdirectories of a directory.
    default List<String> list(String directory) throws IOException {
        return list(directory, "", Integer.MAX_VALUE);
    }

    /// Deletes the objects that exist, in order.
    ///
    /// @throws AccessDeniedException if one is locked, or the credentials do not allow it
    void delete(List<String> names) throws IOException;

    @Override
    default void close() {}

    /// Opens object stores on a network. It is loaded as a service, only if one is configured.
    interface Provider {
        /// Opens a store without connecting to it.
        ///
        /// @throws IOException if the URL is invalid
        ObjectStore open(URI url) throws IOException;
    }
}
