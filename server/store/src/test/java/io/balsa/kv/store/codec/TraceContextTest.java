package io.balsa.kv.store.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.LoggedStore;
import io.balsa.kv.store.RandomCommands;
import io.balsa.kv.store.codec.CommandFormat.TraceContext;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.SessionSerial;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/// A trace context does not change what a command does.
class TraceContextTest {
    private static final TraceContext TRACE = new TraceContext(-1, 2, Long.MIN_VALUE);
    private static final Put PUT = new Put(Bytes.of("k"), Bytes.of("v"), false);

    private final LoggedStore store = new LoggedStore();

    @Test
    void isEncodedBetweenTheKindAndTheSession() {
        var sessionSerial = new SessionSerial(Bytes.of("s"), 300, true, 299);

        assertThat(HexFormat.of().formatHex(traced(PUT, sessionSerial).array()))
                .isEqualTo(
                        "02c1"
                                + "ffffffffffffffff0000000000000002"
                                + "8000000000000000"
                                + "010273d804d604"
                                + "00026b0276");
    }

    @Test
    void isFoundAtAnyBufferPositionAndByteOrder() {
        var command = traced(PUT, null);
        var behind = ByteBuffer.allocate(command.limit() + 3).put(3, command, 0, command.limit());

        var found = CommandFormat.trace(behind.position(3).order(ByteOrder.LITTLE_ENDIAN));

        assertThat(found).isEqualTo(TRACE);
    }

    @Test
    void isNotFoundWhereThereIsNone() {
        assertThat(CommandFormat.trace(CommandFormat.encode(PUT))).isNull();
        assertThat(CommandFormat.trace(ByteBuffer.allocate(0))).isNull();
        assertThat(CommandFormat.trace(ByteBuffer.wrap(new byte[] {1, 0x41}))).isNull();
    }

    @Test
    void hasNoInfluenceOnWhatACommandDoes() {
        var other = new LoggedStore();
        for (var seed = 0; seed < 500; seed++) {
            var random = new RandomCommands(seed);
            var command = random.command();
            var sessionSerial = random.sessionSerial();

            assertThat(store.apply(traced(command, sessionSerial)))
                    .isEqualTo(other.apply(CommandFormat.encode(command, sessionSerial)));
        }
        assertThat(store.store.digest()).isEqualTo(other.store.digest());
    }

    @Test
    void aTruncatedContextIsRejected() {
        var whole = traced(PUT, null);

        for (var bytes = 2; bytes < 2 + CommandFormat.TRACE_BYTES; bytes++) {
            var result = store.apply(whole.duplicate().limit(bytes));

            assertThat(result).isInstanceOf(Rejected.class);
        }
    }

    private static ByteBuffer traced(Operation command, @Nullable SessionSerial sessionSerial) {
        return CommandFormat.withTrace(CommandFormat.encode(command, sessionSerial), TRACE);
    }
}
