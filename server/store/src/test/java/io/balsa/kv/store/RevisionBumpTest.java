package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class RevisionBumpTest {
    private final LoggedStore store = new LoggedStore();

    private long bump(long revision) {
        store.apply(CommandFormat.encode(new Command.BumpRevision(revision)));
        return store.store.revision();
    }

    @Test
    void takesEffectOnceForEachTimeThatItIsRequired() throws IOException {
        assertThat(bump(100)).isEqualTo(KvStore.FIRST_REVISION);
        store.apply(CommandFormat.encode(new Command.RequireBump()));
        assertThat(Snapshots.install(store.store, new KvStore()).needsBump()).isTrue();

        assertThat(bump(100)).isEqualTo(100);
        assertThat(bump(200)).isEqualTo(100);
        assertThat(store.store.compactedRevision()).isEqualTo(100);

        store.apply(CommandFormat.encode(new Command.RequireBump()));
        assertThat(bump(50)).isEqualTo(101);
    }
}
