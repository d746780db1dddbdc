package io.balsa.cli.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.auth.AuthRole;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Progress;
import io.balsa.server.service.codec.EtcdMessages;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthGrpc.AuthBlockingStub;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Takes a snapshot of etcd, and writes its users, keys and history to an empty cluster.
final class SnapshotCopy {
    private final EtcdConnection etcd;
    private final EtcdConnection balsa;
    private final ReplayWriter writer;
    private final Consumer<String> report;
    private final Runnable onProgress;

    /// @param report receives progress messages
    /// @param onProgress runs after each revision
    SnapshotCopy(
            EtcdConnection etcd,
            EtcdConnection balsa,
            ReplayWriter writer,
            Consumer<String> report,
            Runnable onProgress) {
        this.etcd = etcd;
        this.balsa = balsa;
        this.writer = writer;
        this.report = report;
        this.onProgress = onProgress;
    }

    /// @param directory holds the snapshot meanwhile, in a file that only its owner can read
    void run(Path directory) {
        try {
            var file = Files.createTempFile(directory, "balsa-migrate-", ".db");
            file.toFile().deleteOnExit();
            try {
                report.accept("saving a snapshot of etcd in " + file);
                download(file);
                copy(file);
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

    /// The users come first: they protect the keys, and a later run resumes without a snapshot.
    private void copy(Path file) throws IOException {
        try (var snapshot =
                SnapshotFile.open(
                        FileDisk.openReadOnly(file),
                        Progress.IGNORED,
                        SnapshotFile.Checksum.REQUIRED)) {
            copyUsers(snapshot.auth());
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

    private void copyUsers(AuthState auth) {
        if (auth.isEnabled() && !balsa.hasCredentials()) {
            throw CommandLineFailure.usage(
                            "etcd has authentication enabled, so Balsa will have it too")
                    .hint("Pass --user or a client certificate with the role root for Balsa.");
        }
        auth.roles().values().forEach(this::copyRole);
        auth.users().values().forEach(this::copyUser);
        if (auth.isEnabled()) {
            balsa.call(
                    AuthGrpc::newBlockingStub,
                    stub -> stub.authEnable(AuthEnableRequest.getDefaultInstance()));
        }
        report.accept(
                "copied %d users and %d roles%s"
                        .formatted(
                                auth.users().size(),
                                auth.roles().size(),
                                auth.isEnabled() ? ", and enabled authentication" : ""));
    }

    private void copyRole(AuthRole role) {
        var addition = AuthRoleAddRequest.newBuilder().setName(role.name()).build();
        addUnlessItExists(stub -> stub.roleAdd(addition));
        for (var permission : role.permissions()) {
            var grant =
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(role.name())
                            .setPerm(EtcdMessages.permission(permission))
                            .build();
            try {
                balsa.call(AuthGrpc::newBlockingStub, stub -> stub.roleGrantPermission(grant));
            } catch (CommandLineFailure failure) {
                throw failure.note(
                        ("A permission of the role %s was not copied. If its range is empty or"
                                        + " reversed, revoke it in etcd.")
                                .formatted(role.name()));
            }
        }
    }

    private void copyUser(User user) {
        var hash = Base64.getEncoder().encodeToString(user.passwordHash().getBytes(ISO_8859_1));
        var addition = AuthUserAddRequest.newBuilder().setName(user.name()).setHashedPassword(hash);
        addition.getOptionsBuilder().setNoPassword(hash.isEmpty());
        if (!addUnlessItExists(stub -> stub.userAdd(addition.build()))) {
            report.accept(
                    "user %s exists in Balsa, and keeps that password".formatted(user.name()));
        }
        for (var role : user.roles()) {
            var grant =
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser(user.name())
                            .setRole(role)
                            .build();
            balsa.call(AuthGrpc::newBlockingStub, stub -> stub.userGrantRole(grant));
        }
    }

    /// Returns whether it was added.
    private boolean addUnlessItExists(Function<AuthBlockingStub, ?> addition) {
        return balsa.call(
                AuthGrpc::newBlockingStub,
                stub -> {
                    try {
                        var _ = addition.apply(stub);
                        return true;
                    } catch (StatusRuntimeException failure) {
                        if (failure.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                            throw failure;
                        }
                        return false;
                    }
                });
    }
}
