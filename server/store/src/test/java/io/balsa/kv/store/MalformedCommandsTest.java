package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Any log entry is either applied as a command or rejected without effect.
/// `-Dmutations.seconds=3600` fuzzes for an hour.
class MalformedCommandsTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 1);

    private final LoggedStore store = new LoggedStore(new SessionLimits(3, 3, 2_000));

    @Test
    void anEmptyEntryIsMalformed() {
        assertRejected(new byte[0], Problem.MALFORMED_COMMAND);
    }

    @Test
    void aNewerCommandFormatIsUnknown() {
        assertRejected(new byte[] {3, 1, 1, 1}, Problem.UNKNOWN_FORMAT);
    }

    @Test
    void everyTruncationIsRejectedWithoutEffect() {
        for (var seed = 0; seed < 500; seed++) {
            var whole = encoded(seed);
            for (var size = 1; size < whole.length; size++) {
                assertRejected(Arrays.copyOf(whole, size), Problem.MALFORMED_COMMAND);
            }
            apply(whole);
        }
    }

    @Test
    void survivesEveryBitFlip() {
        for (var seed = 0; seed < 300; seed++) {
            var bytes = encoded(seed);
            for (var bit = 0; bit < bytes.length * Byte.SIZE; bit++) {
                bytes[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
                apply(bytes);
                bytes[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            }
        }
    }

    @Test
    void survivesEveryByteAtEveryPosition() {
        for (var seed = 0; seed < 20; seed++) {
            var bytes = encoded(seed);
            for (var position = 0; position < bytes.length; position++) {
                var kept = bytes[position];
                for (var value = 0; value < 256; value++) {
                    bytes[position] = (byte) value;
                    apply(bytes);
                }
                bytes[position] = kept;
            }
        }
    }

    @Test
    void survivesMutatedCommands() {
        var random = new SplittableRandom(Long.getLong("mutations.seed", 1));
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        for (var seed = 0; System.nanoTime() < end; seed++) {
            var bytes = encoded(seed);
            for (var i = random.nextInt(1, 8); i > 0; i--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            apply(bytes);
        }
    }

    @Test
    void survivesRandomBytes() {
        var random = new SplittableRandom(Long.getLong("mutations.seed", 1));
        for (var i = 0; i < 100_000; i++) {
            var bytes = new byte[random.nextInt(2, 40)];
            random.nextBytes(bytes);
            bytes[0] = 2;
            bytes[1] = (byte) (random.nextInt(1, 6) | (random.nextBoolean() ? 0x80 : 0));
            bytes[1] |= (byte) (random.nextBoolean() ? 0x20 : 0); // with work limits
            apply(bytes);
        }
    }

    @Test
    void transactionsNestedBeyondTheLimitAreRejected() {
        var bytes = new byte[3 + 4 * 100];
        bytes[0] = 2;
        bytes[1] = 3;
        for (var i = 2; i + 4 <= bytes.length; i += 3) {
            bytes[i] = 0; // no compares
            bytes[i + 1] = 2; // one operation:
            bytes[i + 2] = 3; // a transaction
        }

        assertRejected(bytes, Problem.MALFORMED_COMMAND);
    }

    @Test
    void aCountBeyondTheInputIsRejected() {
        assertRejected(
                new byte[] {2, 3, -1, -1, -1, -1, -1, -1, -1, -1, -1, 1},
                Problem.MALFORMED_COMMAND);
    }

    private void assertRejected(byte[] bytes, Problem problem) {
        var before = store.store.digest();

        assertThat(apply(bytes)).isEqualTo(new Rejected(store.store.revision(), problem));
        assertThat(store.store.digest()).isEqualTo(before);
    }

    private KvResult apply(byte[] bytes) {
        return raisesToUnsupportedVersion(bytes)
                ? new Rejected(store.store.revision(), Problem.UNKNOWN_FORMAT)
                : store.apply(ByteBuffer.wrap(bytes));
    }

    /// The only command that must stop a member: see [ClusterVersionTest].
    private static boolean raisesToUnsupportedVersion(byte[] bytes) {
        try {
            var command = CommandReader.read(ByteBuffer.wrap(bytes));
            var wanted = command instanceof OnBehalfOf(_, var byUser) ? byUser : command;
            return wanted instanceof RaiseVersion(var version) && version > KvStore.VERSION;
        } catch (MalformedCommandException _) {
            return false;
        }
    }

    private static byte[] encoded(long seed) {
        var random = new RandomCommands(seed);
        return random.encoded().array();
    }
}
