package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.mvcc.MvccStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/// Restores a store from a snapshot.
public final class StateRestoration {
    private StateRestoration() {}

    /// Replaces the content of `store` and returns the snapshot's last header.
    ///
    /// @param supportedVersion the highest cluster version to accept
    /// @param beforePublishing called before readers of the change log see the new content
    /// @throws IOException if the snapshot is corrupt. For a delta, the message starts with
    ///   `SNAPSHOT_INSTALL_DELTA_DECODE` or `SNAPSHOT_INSTALL_DELTA_APPLY_DECODE`
    public static StateHeader restore(
            InputStream snapshot,
            MvccStore store,
            int supportedVersion,
            Consumer<StateHeader> beforePublishing)
            throws IOException {
        try {
            var reader = new StateReader(snapshot, supportedVersion);
            var header = reader.header();
            store.beginRestore();
            restoreVersions(reader, store);
            for (var delta = next(reader); delta != null; delta = next(reader)) {
                redo(store, reader);
                header = delta;
            }
            beforePublishing.accept(header);
            store.finishRestore(
                    header.revisions(), header.historySizes(), header.leases(), header.lost());
            return header;
        } catch (RuntimeException corrupt) {
            throw new IOException("the snapshot is corrupt: " + corrupt, corrupt);
        }
    }

    /// What a snapshot needs from the revision files.
    ///
    /// @throws IOException if the snapshot is corrupt
    public static Checkpoint checkpointOf(InputStream snapshot) throws IOException {
        try {
            return StateReader.ofAnyVersion(snapshot).lastHeader().revisions().checkpoint();
        } catch (RuntimeException corrupt) {
            throw new IOException("the snapshot is corrupt: " + corrupt, corrupt);
        }
    }

    private static void restoreVersions(StateReader reader, MvccStore store) throws IOException {
        var values = store.latestValues();
        for (var next = reader.nextVersion(values);
                next != null;
                next = reader.nextVersion(values)) {
            store.restore(next);
        }
    }

    private static @Nullable StateHeader next(StateReader reader) throws IOException {
        try {
            return reader.delta();
        } catch (IOException | RuntimeException failure) {
            throw failed("SNAPSHOT_INSTALL_DELTA_DECODE", failure);
        }
    }

    private static void redo(MvccStore store, StateReader reader) throws IOException {
        try {
            restoreVersions(reader, store);
        } catch (IOException | RuntimeException failure) {
            throw failed("SNAPSHOT_INSTALL_DELTA_APPLY_DECODE", failure);
        }
    }

    private static IOException failed(String code, Exception failure) {
        return new IOException(code + ": " + failure.getMessage(), failure);
    }
}
