package io.balsa.kv.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;

class BytesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 4_095, 4_096, 10_001})
    void bytesThatShareABufferAreLikeACopy(int size) {
        var all = new byte[size + 10];
        new SplittableRandom(size).nextBytes(all);
        var expected = Arrays.copyOfRange(all, 3, 3 + size);
        var copy = Bytes.owning(expected);
        var buffer = ByteBuffer.wrap(all).asReadOnlyBuffer().position(3);

        var shared = Bytes.sharing(buffer, size);

        assertThat(buffer.position()).isEqualTo(3);
        assertThat(shared).isEqualTo(copy).hasSameHashCodeAs(copy).isEqualByComparingTo(copy);
        assertThat(shared.at(size - 1)).isEqualTo(expected[size - 1]);
        assertThat(shared.buffer()).isEqualTo(copy.buffer());
        assertThat(checksum(shared)).isEqualTo(checksum(copy));
        var twice = ByteBuffer.allocate(2 * size);
        shared.writeTo(twice);
        shared.writeTo(twice);
        assertThat(twice.array()).startsWith(expected).endsWith(expected);
    }

    private static int checksum(Bytes value) {
        return KeyValue.created(Bytes.of("k"), value, 2, 0, 0).valueChecksum();
    }
}
