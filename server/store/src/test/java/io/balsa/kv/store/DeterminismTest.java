package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.index.KeyIndex;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.raft.StateDigest;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The state is a function of the log, independent of JVM and time.
class DeterminismTest {
    private static final SessionLimits LIMITS = new SessionLimits(3, 4, 2_000);

    @Test
    void theSameLogGivesTheSameResponsesAndState() {
        for (var seed = 0; seed < 50; seed++) {
            var log = log(seed);
            var one = new LoggedStore(LIMITS);
            var other = new LoggedStore(LIMITS);
            for (var command : log) {
                assertThat(one.apply(command.duplicate())).isEqualTo(other.apply(command));
                assertThat(one.store.digest()).isEqualTo(other.store.digest());
            }
        }
    }

    /// Recorded in another JVM. It may change only with a deliberate change to the digest format,
    /// the session rules or the random commands.
    @Test
    void theSameLogGivesTheSameStateInEveryJvm() {
        var store = new LoggedStore(LIMITS);
        log(7).forEach(store::apply);

        assertThat(store.store.digest()).isEqualTo(1070322160L);
    }

    @Test
    void theDigestTellsStatesApart() {
        var digests = new ArrayList<Long>();
        var stateDigests = new ArrayList<StateDigest>();
        var store = new LoggedStore();
        Runnable note =
                () -> {
                    digests.add(store.store.digest());
                    stateDigests.add(store.store.stateDigest());
                };
        note.run();
        store.put("a", "b");
        note.run();
        store.put("a", "b");
        note.run();
        store.put("a", "c");
        note.run();
        store.delete("a");
        note.run();
        var sessionSerial = new SessionSerial(Bytes.of("s"), 1, true, 0);
        store.apply(new Operation.DeleteRange(KeyRange.ALL, false), sessionSerial);
        note.run();

        assertThat(digests).doesNotHaveDuplicates();
        assertThat(stateDigests).doesNotHaveDuplicates();
    }

    /// If the digest depended on update order, members would falsely report divergence.
    @Test
    void theStateDigestDependsOnTheStateAlone() {
        var one = new KeyIndex();
        var other = new KeyIndex();
        for (var i = 0; i < 2_000; i++) {
            var keyValue = KeyValue.created(Bytes.of("key-" + i), Bytes.of("value"), i, 0, 0);
            one.put(keyValue);
            other.put(keyValue.overwritten(Bytes.of("detour"), i + 1, 0, 0));
            other.put(KeyValue.created(Bytes.of("detour-" + i), Bytes.EMPTY, i, 0, 0));
        }
        for (var i = 1_999; i >= 0; i--) {
            other.put(KeyValue.created(Bytes.of("key-" + i), Bytes.of("value"), i, 0, 0));
            other.remove(Bytes.of("detour-" + i));
        }

        assertThat(other.digest()).isEqualTo(one.digest()).isNotZero();
        one.clear();
        assertThat(one.digest()).isZero();
    }

    private static List<ByteBuffer> log(long seed) {
        var random = new RandomCommands(seed);
        var log = new ArrayList<ByteBuffer>();
        for (var i = 0; i < 300; i++) {
            log.add(random.encoded());
        }
        return log;
    }
}
