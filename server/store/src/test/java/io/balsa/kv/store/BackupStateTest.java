package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class BackupStateTest {
    private static final Bytes STATE = Bytes.of("state");

    private final LoggedStore store = new LoggedStore();

    @Test
    void aRestoreOrAForcedClusterClearsIt() {
        store.apply(CommandFormat.encode(new Command.RecordBackup(STATE)));
        assertThat(store.store.backupState()).isEqualTo(STATE);

        store.apply(CommandFormat.encode(new Command.RequireBump()));

        assertThat(store.store.backupState()).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void isPartOfTheSnapshotAndTheDigest() throws IOException {
        var before = store.store.stateDigest();
        store.apply(CommandFormat.encode(new Command.RecordBackup(STATE)));

        var restored = Snapshots.install(store.store, new KvStore());

        assertThat(restored.backupState()).isEqualTo(STATE);
        assertThat(restored.stateDigest())
                .isEqualTo(store.store.stateDigest())
                .isNotEqualTo(before);
    }
}
