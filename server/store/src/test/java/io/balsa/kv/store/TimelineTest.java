package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class TimelineTest {
    private final LoggedStore store = new LoggedStore();

    private long start(long id) {
        store.apply(CommandFormat.encode(new Command.StartTimeline(id)));
        return store.store.timeline();
    }

    @Test
    void theFirstIdStaysUntilTheRevisionIsBumped() {
        assertThat(start(7)).isEqualTo(7);
        assertThat(start(8)).isEqualTo(7);

        store.apply(CommandFormat.encode(new Command.BumpRevision(100)));

        assertThat(start(9)).isEqualTo(9);
    }

    @Test
    void zeroMakesRoomForAnotherId() {
        start(7);

        assertThat(start(0)).isZero();
        assertThat(start(8)).isEqualTo(8);
    }

    @Test
    void isPartOfTheSnapshotAndTheDigest() throws IOException {
        var before = store.store.stateDigest();
        start(7);

        var restored = Snapshots.install(store.store, new KvStore());

        assertThat(restored.timeline()).isEqualTo(7);
        assertThat(restored.stateDigest())
                .isEqualTo(store.store.stateDigest())
                .isNotEqualTo(before);
    }
}
