package io.balsa.server.features;

import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.setting.SettingValues;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Reads continuous backups, for a start, a restore or a revert. Its methods block.
public interface Backups {
    /// The names of the timelines that a member with these settings would add to.
    ///
    /// @throws IOException if they cannot be read now
    /// @throws UnusableException if the settings can never work
    List<String> timelineNames(SettingValues settings) throws IOException;

    /// Passes a state to `reader`.
    <T, X extends Exception> T read(Query query, Progress progress, Reader<T, X> reader)
            throws IOException, X;

    /// Which state to read.
    ///
    /// @param cluster whose timeline to read, unless the URL names one; empty for the only one
    /// @param acceptsPartial whether to read what is intact of a damaged state
    record Query(
            BackupLocation from,
            OptionalLong cluster,
            RestoreTarget target,
            boolean acceptsPartial) {}

    /// Uses a state.
    @FunctionalInterface
    interface Reader<T, X extends Exception> {
        /// Is called again if it has met damage that other objects can make up for.
        T read(State state) throws IOException, X;
    }

    /// A state of a store in a backup.
    ///
    /// @param cluster the one that has written it
    /// @param lastRevision the highest that the backup has
    /// @param doubt why this may not be the state that was wanted; null if it is
    /// @param missing what a partial state lacks, once its content has been read
    /// @param warnings what is wrong with the backup, once its content has been read
    record State(
            StoreContent content,
            long cluster,
            Instant time,
            long lastRevision,
            @Nullable String doubt,
            Supplier<List<String>> missing,
            Supplier<List<String>> warnings) {}

    /// The URL or the key of the backup cannot be used. Retrying does not help.
    final class UnusableException extends IOException {
        private static final long serialVersionUID = 1;

        public UnusableException(IOException cause) {
            super("cannot use backup.url: " + cause.getMessage(), cause);
        }
    }
}
