package io.balsa.raft.rocksdb;

import io.balsa.raft.spi.CorruptLogException;

import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

import java.io.IOException;

/// Translates RocksDB failures into the exceptions of a log.
final class RocksErrors {
    /// What an operator should do about corruption.
    private static final String REMEDY =
            " Keep a copy of this directory, check the disk, then remove this"
                    + " member from the cluster and add it again under a new id with an"
                    + " empty directory.";

    private RocksErrors() {}

    static CorruptLogException corruption(String what) {
        return new CorruptLogException("the RocksDB log: %s.".formatted(what), REMEDY);
    }

    /// Some RocksDB messages end with a period.
    private static String message(RocksDBException failure) {
        return String.valueOf(failure.getMessage()).strip().replaceFirst("\\.+$", "");
    }

    static IOException of(RocksDBException failure) {
        var status = failure.getStatus();
        var translated =
                status != null && status.getCode() == Status.Code.Corruption
                        ? corruption(message(failure))
                        : new IOException("RocksDB: " + message(failure));
        translated.initCause(failure);
        return translated;
    }

    /// A database that cannot be opened is corrupt, unless the cause is an I/O error.
    static IOException whenOpening(RocksDBException failure) {
        var status = failure.getStatus();
        var isMissing = message(failure).contains("No such file");
        return status == null || status.getCode() != Status.Code.IOError || isMissing
                ? corruption(message(failure))
                : of(failure);
    }
}
