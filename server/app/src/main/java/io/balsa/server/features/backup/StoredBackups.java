package io.balsa.server.features.backup;

import io.balsa.server.features.Backups;
import io.balsa.server.features.Backups.Query;
import io.balsa.server.features.backup.archive.BackupReader;
import io.balsa.server.features.backup.archive.Timeline.Notice;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.setting.SettingValues;
import io.balsa.wire.v1.ClusterHealth.Member.State;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.stream.Stream;

/// Reads the backups in directories and in S3.
final class StoredBackups implements Backups {
    @Override
    public List<String> timelineNames(SettingValues settings) throws IOException {
        var configured = BackupFeature.configured(settings);
        if (configured == null) {
            return List.of();
        }
        try (var archive = BackupFeature.openDestination(configured.location())) {
            return archive.timelineNames();
        }
    }

    @Override
    public <T, X extends Exception> T read(Query query, Progress progress, Reader<T, X> reader)
            throws IOException, X {
        try (var archive = BackupStores.open(query.from())) {
            var backup =
                    query.cluster().isPresent()
                            ? archive.reader(query.cluster().getAsLong())
                            : archive.reader();
            var spans = backup.spans();
            var last = spans.isEmpty() ? 0 : spans.getLast().last().revision();
            return backup.<T, X>read(
                    query.target(),
                    query.acceptsPartial(),
                    progress,
                    point ->
                            reader.read(
                                    new State(
                                            point,
                                            point.cluster(),
                                            point.time(),
                                            Math.max(last, point.revision()),
                                            point.doubt(),
                                            point::missing,
                                            () -> warnings(backup))));
        }
    }

    private static List<String> warnings(BackupReader backup) {
        var notices = backup.branch().notices().stream().map(Notice::description);
        return Stream.concat(backup.problems().stream(), notices)
                .map(each -> "in the backup, " + each)
                .toList();
    }
}
