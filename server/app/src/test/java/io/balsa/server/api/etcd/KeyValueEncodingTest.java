package io.balsa.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.api.etcd.EtcdResponses.KeyValueEncoding;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Random;

class KeyValueEncodingTest {
    private final Random random = new Random(1);

    @Test
    void encodesEventsAsProtobufDoes() {
        for (var i = 0; i < 2_000; i++) {
            var change = new KeyChange(keyValue(), random.nextBoolean() ? keyValue() : null);
            var previous = random.nextBoolean();
            var expected =
                    Event.newBuilder()
                            .setType(change.isDelete() ? EventType.DELETE : EventType.PUT)
                            .setKv(EtcdMessages.keyValue(change.keyValue()));
            if (previous && change.previous() != null) {
                expected.setPrevKv(EtcdMessages.keyValue(change.previous()));
            }

            var target = ByteBuffer.allocate((int) KeyValueEncoding.eventSize(change, previous));
            KeyValueEncoding.putEvent(target, change, previous);

            assertThat(target.array()).isEqualTo(expected.build().toByteArray());
        }
    }

    private KeyValue keyValue() {
        return new KeyValue(bytes(), bytes(), number(), number(), number(), number(), 0);
    }

    private Bytes bytes() {
        var bytes = new byte[random.nextInt(1 << random.nextInt(16))];
        random.nextBytes(bytes);
        return Bytes.owning(bytes);
    }

    /// Of any length, and often zero or negative.
    private long number() {
        return random.nextInt(4) == 0 ? 0 : random.nextLong() >> random.nextInt(Long.SIZE);
    }
}
