package io.balsa.cli.migrate;

import io.balsa.base.disk.FileDisk;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Takes a snapshot of etcd, and writes its users, keys and history to an empty cluster.
final class SnapshotCopy {
    private final EtcdConnection etcd;
    private final CopiedUsers users;
    private final ReplayWriter writer;
    private final Consumer<String> report;
    private final Runnable onProgress;

    /// @param report receives progress messages
    /// @param onProgress runs after each revision
    SnapshotCopy(
            EtcdConnection etcd,
            CopiedUsers users,
            ReplayWriter writer,
            Consumer<String> report,
            Runnable onProgress) {
        this.etcd = etcd;
        this.users = users;
        this.writer = writer;
        this.report = report;
        this.onProgress = onProgress;
    }

    /// @param directory holds the snapshot meanwhile, in a file that only its owner can read
    void run(Path directory) {
        var version = users.version();
        withSnapshot(
                directory,
                snapshot -> {
                    users.requireNoOthers(snapshot.auth());
                    // The users protect the keys, and a later run resumes without a snapshot.
                    users.copy(snapshot.auth(), version);
                    copyKeys(snapshot);
                });
    }

    /// Copies the users and roles again, unless they are known to be unchanged. Only a snapshot has
    /// their passwords.
    void updateUsers(Path directory) {
        var version = users.version();
        if (!users.hasCopied(version)) {
            withSnapshot(directory, snapshot -> users.copy(snapshot.auth(), version));
        }
    }

    private interface Use {
        void accept(SnapshotFile snapshot) throws IOException;
    }

    private void withSnapshot(Path directory, Use use) {
        try {
            var file = Files.createTempFile(directory, "balsa-migrate-", ".db");
            file.toFile().deleteOnExit();
            try {
                report.accept("saving a snapshot of etcd in " + file);
                download(file);
                try (var snapshot =
                        SnapshotFile.open(
                                FileDisk.openReadOnly(file),
                                Progress.IGNORED,
                                SnapshotFile.Checksum.REQUIRED)) {
                    use.accept(snapshot);
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException | UncheckedIOException failure) {
            throw CommandLineFailure.failed(
                            "cannot use a snapshot in %s: %s".formatted(directory, failure),
                            failure)
                    .hint("--temp-dir must have room for etcd's database.");
        }
    }

    private void download(Path file) {
        etcd.retry(member -> {
            try (var out = Files.newOutputStream(file)) {
                var parts =
                        MaintenanceGrpc.newBlockingStub(member)
                                .snapshot(SnapshotRequest.getDefaultInstance());
                while (parts.hasNext()) {
                    parts.next().getBlob().writeTo(out);
                }
                return file;
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }

    private void copyKeys(SnapshotFile snapshot) throws IOException {
        report.accept("copying the snapshot, up to revision " + snapshot.revision());
        if (snapshot.compactedRevision() >= KvStore.FIRST_REVISION) {
            byRevision(snapshot::keyValues, writer::addCompacted);
            writer.endCompacted(snapshot.compactedRevision());
        }
        byRevision(
                snapshot::changes,
                changes -> writer.add(changes.stream().map(EtcdMessages::keyValue).toList()));
        writer.flush();
    }

    private interface Changes {
        void forEach(Consumer<KeyValue> consumer) throws IOException;
    }

    private void byRevision(Changes source, Consumer<List<KeyValue>> consumer) throws IOException {
        var changes = new ArrayList<KeyValue>();
        source.forEach(change -> {
            if (!changes.isEmpty() && changes.getFirst().modRevision() != change.modRevision()) {
                consumer.accept(changes);
                changes.clear();
                onProgress.run();
            }
            changes.add(change);
        });
        if (!changes.isEmpty()) {
            consumer.accept(changes);
        }
    }
}
