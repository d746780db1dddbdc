package io.balsa.scenarios.overload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.Polling;
import io.balsa.scenarios.ShellCommand;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.TxnRequest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/// With a heap of 256 MB, a store of 400 MB is backed up and restored.
@Tag("nightly")
@Isolated
class LargeBackupIT {
    private static final int KEYS = 400;
    private static final int VALUE_BYTES = 1_000_000;

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    @Timeout(15 * 60)
    void aBackupIsReadSlowlyWhileAllKeysAreOverwritten() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), "-Xmx256m");
        cluster.start(1, it -> it.useCommand(launcher).set("internal.check_contracts", false));
        var member = cluster.awaitLeader();
        var kv = KVGrpc.newBlockingStub(cluster.connect(member));
        var revision = fillAndCompact(kv, "a");
        var file = cluster.directory().resolve("saved.db");

        var parts =
                MaintenanceGrpc.newBlockingStub(cluster.connect(member))
                        .snapshot(SnapshotRequest.getDefaultInstance());
        try (var out = Files.newOutputStream(file)) {
            parts.next().getBlob().writeTo(out);
            fillAndCompact(kv, "b");
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
        }

        assertThat(member.terminate()).isZero();
        assertThat(run(launcher, "snapshot", "status", "" + file))
                .contains("revision %d, %,d keys".formatted(revision, KEYS));
        var restored = cluster.directory().resolve("restored");
        run(launcher, "restore", "" + file, "--data-dir=" + restored, "--set=cluster.name=new");
        assertThat(run(launcher, "data", "verify", "" + restored)).contains("The data is intact.");
        var again = cluster.directory().resolve("again.db");
        assertThat(run(launcher, "data", "salvage", "" + restored, "" + again))
                .contains("%,d keys".formatted(KEYS));
    }

    /// Small keys make a restore from a backup remember the most.
    @Test
    @Timeout(15 * 60)
    void aFullStoreIsRestoredWithTheSmallestHeap() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), "-Xmx90m");
        var backups = cluster.directory().resolve("backups").toString();
        cluster.start(
                1,
                it ->
                        it.useCommand(launcher)
                                .set("backup.url", backups)
                                .set("backup.interval_secs", 1));
        var member = cluster.awaitLeader();
        var kv = KVGrpc.newBlockingStub(cluster.connect(member));
        var keys = new long[1];
        assertThatThrownBy(
                        () -> {
                            while (keys[0] < Integer.MAX_VALUE) {
                                var txn = TxnRequest.newBuilder();
                                for (var i = 0; i < 128; i++) {
                                    txn.addSuccessBuilder()
                                            .getRequestPutBuilder()
                                            .setKey(copyFromUtf8("" + (keys[0] + i)));
                                }
                                var _ = kv.txn(txn.build());
                                keys[0] += 128;
                            }
                        })
                .hasMessageContaining("database space exceeded");
        var expected = "%,d keys".formatted(keys[0]);
        var revision = "(?s).*\\nbackup_revision(\\{[^}]*})? %d\\n.*".formatted(1 + keys[0] / 128);
        Polling.untilTrue(
                "the backup has all keys",
                () -> member.http().get("/metrics").body().matches(revision));
        var file = cluster.directory().resolve("saved.db").toString();
        run(launcher, "snapshot", "save", file, "-e", member.clientAddress());
        assertThat(member.terminate()).isZero();

        for (var source : List.of(backups, file, member.dataDirectory().toString())) {
            var into = Files.createTempDirectory(cluster.directory(), "restored");
            assertThat(run(launcher, "restore", source, "--data-dir=" + into)).contains(expected);
        }
    }

    private static String run(List<String> launcher, String... arguments) throws IOException {
        return ShellCommand.run(Stream.concat(launcher.stream(), Stream.of(arguments)).toList());
    }

    /// Returns the last revision.
    private static long fillAndCompact(KVBlockingStub kv, String letter) {
        var value = copyFromUtf8(letter.repeat(VALUE_BYTES));
        var revision = 0L;
        for (var i = 0; i < KEYS; i++) {
            var put = PutRequest.newBuilder().setKey(copyFromUtf8("k" + i)).setValue(value);
            revision = kv.put(put.build()).getHeader().getRevision();
        }
        kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
        return revision;
    }
}
