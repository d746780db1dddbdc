package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.kv.store.command.Command.RefusePuts;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Problem;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/// While members have different versions of Balsa, all of them must do the same.
class GroupVersionTest {
    private final LoggedStore store = new LoggedStore();

    private static Put put(String key) {
        return new Put(Bytes.of(key), Bytes.of("x"), false);
    }

    private byte[] snapshot() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var view = store.store.view()) {
            view.writeTo(bytes);
        }
        return bytes.toByteArray();
    }

    @Test
    void newCommandsWaitForAllMembers() {
        var refuse = CommandFormat.encode(new RefusePuts(true));
        assertThat(store.apply(refuse.duplicate()))
                .isEqualTo(new Rejected(1, Problem.OLDER_MEMBERS));
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);

        store.apply(CommandFormat.encode(new RaiseVersion(1)));
        store.apply(refuse);
        assertThat(store.apply(put("a"))).isEqualTo(new Rejected(2, Problem.STORE_FULL));
        store.apply(CommandFormat.encode(new RefusePuts(false)));
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);
    }

    /// Older members must be able to read it.
    @Test
    void snapshotsHaveTheOldFormatUntilThen() throws Exception {
        assertThat(ByteBuffer.wrap(snapshot()).getInt()).isEqualTo(5);

        store.apply(CommandFormat.encode(new RaiseVersion(1)));
        store.apply(CommandFormat.encode(new RefusePuts(true)));
        var restored = new KvStore();
        restored.restore(new ByteArrayInputStream(snapshot()));
        assertThat(restored.version()).isEqualTo(1);
        assertThat(restored.isFull()).isTrue();
        assertThat(restored.stateDigest()).isEqualTo(store.store.stateDigest());
    }

    @Test
    void anOldProgramDoesNotGoOnInANewerGroup() throws Exception {
        var newer = CommandFormat.encode(new RaiseVersion(KvStore.VERSION + 1));
        assertThatThrownBy(() -> store.apply(newer))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("install the version of Balsa that the others have");

        store.apply(CommandFormat.encode(new RaiseVersion(KvStore.VERSION)));
        var bytes = ByteBuffer.wrap(snapshot());
        var at = Integer.BYTES + 3 * Long.BYTES;
        assertThat(bytes.getInt(at)).isEqualTo(KvStore.VERSION);
        bytes.putInt(at, KvStore.VERSION + 1);
        assertThatThrownBy(() -> new KvStore().restore(new ByteArrayInputStream(bytes.array())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("install the version of Balsa that the others have");
    }
}
