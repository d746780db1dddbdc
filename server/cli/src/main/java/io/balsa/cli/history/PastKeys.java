package io.balsa.cli.history;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.PointInTime;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.client.Bytes;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.Backups;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.main.FeatureList;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// The key-values of a prefix at a past revision, in key order.
record PastKeys(long revision, Iterator<KeyValue> keyValues) {
    /// Reads them from the cluster. Empty if it has compacted them, or has no record of the time.
    static Optional<PastKeys> inHistory(CommandLineClient client, Bytes prefix, PointInTime point) {
        var revision = ClusterTimes.revision(client, point);
        if (revision.isEmpty()) {
            return Optional.empty();
        }
        try {
            var range = new PagedRange(client, KeyRange.startingWith(prefix), revision.getAsLong());
            return Optional.of(new PastKeys(range.revision(), range));
        } catch (CommandLineFailure failure) {
            if (!CommandLineClient.isCausedBy(failure, FailureReason.COMPACTED)) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /// The failure if they are not [#inHistory].
    static CommandLineFailure notInHistory(PointInTime point) {
        return switch (point) {
            case PointInTime.Revision(var revision) ->
                    CommandLineFailure.failed("revision %d is compacted".formatted(revision));
            case PointInTime.Time(var time) ->
                    CommandLineFailure.failed(
                            "%s is compacted, or the cluster has no record of it"
                                    .formatted(time.truncatedTo(ChronoUnit.SECONDS)));
        };
    }

    /// Reads them from a continuous backup, into memory.
    ///
    /// @param cluster whose timeline to read, unless the URL names one
    /// @param err receives progress
    static PastKeys inBackup(
            BackupLocation backup, long cluster, Bytes prefix, PointInTime point, PrintWriter err) {
        RestoreTarget target =
                switch (point) {
                    case PointInTime.Revision(var revision) -> new RestoreTarget.Revision(revision);
                    case PointInTime.Time(var time) -> new RestoreTarget.Time(time);
                };
        var query = new Backups.Query(backup, OptionalLong.of(cluster), target, false);
        try {
            var found =
                    ProgressBar.to(err)
                            .during(
                                    "the backup",
                                    progress ->
                                            FeatureList.requireBackups()
                                                    .read(
                                                            query,
                                                            progress,
                                                            state ->
                                                                    Map.entry(
                                                                            state,
                                                                            of(
                                                                                    state.content(),
                                                                                    prefix))));
            // A backup that has stopped ends long before the requested time.
            err.printf(
                    "from the backup: revision %d, of %s%n",
                    found.getValue().revision, found.getKey().time());
            if (found.getKey().doubt() != null) {
                err.println("warning: " + found.getKey().doubt());
            }
            return found.getValue();
        } catch (IOException failure) {
            var why = failure instanceof FileSystemException ? failure : failure.getMessage();
            throw CommandLineFailure.failed(
                    "cannot read %s: %s".formatted(backup.url(), why), failure);
        }
    }

    private static PastKeys of(StoreContent state, Bytes prefix) throws IOException {
        var found = new TreeMap<Bytes, KeyValue>();
        state.keyValues(each -> {
            var key = Bytes.copyOf(each.key().array());
            if (key.startsWith(prefix)) {
                var value = Bytes.copyOf(each.value().array());
                found.put(
                        key,
                        new KeyValue(
                                key,
                                value,
                                each.createRevision(),
                                each.modRevision(),
                                each.version(),
                                each.lease()));
            }
        });
        return new PastKeys(state.revision(), found.values().iterator());
    }
}
