package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.RaiseVersion;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/// All members must behave identically during a rolling upgrade. `NEXT` is a made-up version.
class ClusterVersionTest {
    private static final int NEXT = KvStore.VERSION + 1;

    private final LoggedStore current = new LoggedStore();
    private final LoggedStore upgraded =
            new LoggedStore(new KvStore(new MemoryDisk(), StoreOptions.DEFAULT.supporting(NEXT)));

    private static void raise(LoggedStore store, int version) {
        store.apply(CommandFormat.encode(new RaiseVersion(version)));
    }

    private static ByteArrayInputStream snapshot(LoggedStore store) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var view = store.store.view()) {
            view.writeTo(bytes);
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    @Test
    void anUpgradedMemberCanBeRolledBackUntilTheVersionIsRaised() throws IOException {
        upgraded.put("a", "x");

        Snapshots.install(upgraded.store, current.store);

        assertThat(current.store.version()).isEqualTo(KvStore.FIRST_VERSION);
        assertThat(current.store.stateDigest()).isEqualTo(upgraded.store.stateDigest());
    }

    @Test
    void theVersionNeverDecreases() {
        raise(upgraded, NEXT);
        raise(upgraded, KvStore.FIRST_VERSION);

        assertThat(upgraded.store.version()).isEqualTo(NEXT);
    }

    @Test
    void theVersionIsPartOfTheSnapshotAndTheDigest() throws IOException {
        raise(upgraded, NEXT);

        var restored = new KvStore(new MemoryDisk(), StoreOptions.DEFAULT.supporting(NEXT));
        restored.restore(snapshot(upgraded));

        assertThat(restored.version()).isEqualTo(NEXT);
        assertThat(restored.stateDigest())
                .isEqualTo(upgraded.store.stateDigest())
                .isNotEqualTo(current.store.stateDigest());
    }

    @Test
    void aMemberStopsAtAVersionThatItDoesNotSupport() {
        assertThatThrownBy(() -> raise(current, NEXT))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("upgrade Balsa on this member");
    }

    @Test
    void aMemberRejectsASnapshotOfAVersionThatItDoesNotSupport() {
        raise(upgraded, NEXT);

        assertThatThrownBy(() -> current.store.restore(snapshot(upgraded)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("upgrade Balsa on this member");
    }
}
