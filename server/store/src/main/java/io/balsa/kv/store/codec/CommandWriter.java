package io.balsa.kv.store.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.model.Bytes;

import java.nio.ByteBuffer;

/// A sink for the fields of a command, so that one definition of the format serves for both sizing
/// and writing.
sealed interface CommandWriter {
    void octet(int value);

    void number(long value);

    void bytes(Bytes value);

    default void text(String value) {
        bytes(Bytes.owning(value.getBytes(UTF_8)));
    }

    /// Encodes small positive and negative numbers as small unsigned numbers.
    private static long zigzag(long value) {
        return (value << 1) ^ (value >> 63);
    }

    /// Counts the bytes.
    final class Counting implements CommandWriter {
        private int bytes;

        int bytes() {
            return bytes;
        }

        @Override
        public void octet(int value) {
            bytes++;
        }

        @Override
        public void number(long value) {
            var bits = Long.SIZE - Long.numberOfLeadingZeros(zigzag(value) | 1);
            bytes += (bits + 6) / 7;
        }

        @Override
        public void bytes(Bytes value) {
            number(value.size());
            bytes = Math.addExact(bytes, value.size());
        }
    }

    /// Writes the bytes.
    record Writing(ByteBuffer target) implements CommandWriter {
        @Override
        public void octet(int value) {
            target.put((byte) value);
        }

        @Override
        public void number(long value) {
            var rest = zigzag(value);
            while ((rest & ~0x7fL) != 0) {
                octet(((int) rest & 0x7f) | 0x80);
                rest >>>= 7;
            }
            octet((int) rest);
        }

        @Override
        public void bytes(Bytes value) {
            number(value.size());
            value.writeTo(target);
        }
    }
}
