package io.balsa.raft.rocksdb;

import io.balsa.base.disk.FileDisk;

import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Loads RocksDB's native library. Its jar is platform-specific, so it is an optional dependency.
public final class RocksLibrary {
    private static boolean isLoaded;

    private RocksLibrary() {}

    /// Loads the library. Call this before using RocksDB in any other way. Idempotent and
    /// thread-safe.
    ///
    /// The native code is extracted below `ROCKSDB_SHAREDLIB_DIR`, or else the temporary directory,
    /// and deleted as soon as it is loaded. RocksDB alone would leave it behind after a crash.
    ///
    /// @throws IOException if the library is not installed, cannot be extracted, or does not run on
    ///   this platform; the message says what to do
    public static synchronized void load() throws IOException {
        if (isLoaded) {
            return;
        }
        var directory = createDirectory();
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            RocksDB.loadLibrary();
            isLoaded = true;
        } catch (LinkageError | RuntimeException missing) {
            throw new IOException(
                    "cannot load RocksDB (%s): put the jar of org.rocksdb:rocksdbjni for this"
                                    .formatted(missing)
                            + " platform into Balsa's lib/optional directory",
                    missing);
        } finally {
            delete(directory);
        }
    }

    private static Path createDirectory() throws IOException {
        var parent =
                System.getenv()
                        .getOrDefault(
                                "ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir"));
        try {
            return Files.createTempDirectory(Path.of(parent), "balsa-rocksdb");
        } catch (IOException failure) {
            throw new IOException(
                    "cannot extract RocksDB (%s): set ROCKSDB_SHAREDLIB_DIR to a writable directory"
                            .formatted(failure),
                    failure);
        }
    }

    /// Best effort: Windows does not delete a library that is loaded.
    private static void delete(Path directory) {
        try {
            FileDisk.deleteDirectory(directory);
        } catch (IOException ignored) {
            // It stays in the temporary directory.
        }
    }
}
