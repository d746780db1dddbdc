package io.balsa.raft.log.snapshot;

/// Combines CRC32C checksums without the underlying bytes.
///
/// A checksum is the remainder of a polynomial over GF(2) divided by a fixed one. Appending bytes
/// multiplies the earlier ones by a power of x, so the checksum of a concatenation follows from
/// those of both parts and the size of the second. As usual with CRC32C, the highest bit is the
/// coefficient of x^0.
final class Crc32c {
    private static final int POLYNOMIAL = 0x82F63B78;
    private static final int ONE = 1 << 31;
    private static final int X_TO_THE_8 = 1 << 23;

    private Crc32c() {}

    /// The checksum of the concatenation of two parts.
    ///
    /// @param secondBytes the size of the second part
    static int joined(int first, int second, long secondBytes) {
        var shift = ONE;
        var power = X_TO_THE_8;
        for (var left = secondBytes; left > 0; left >>>= 1) {
            if ((left & 1) != 0) {
                shift = product(shift, power);
            }
            power = product(power, power);
        }
        return product(first, shift) ^ second;
    }

    private static int product(int a, int b) {
        var product = 0;
        var shifted = b;
        for (var bit = ONE; bit != 0; bit >>>= 1) {
            if ((a & bit) != 0) {
                product ^= shifted;
            }
            shifted = (shifted & 1) != 0 ? (shifted >>> 1) ^ POLYNOMIAL : shifted >>> 1;
        }
        return product;
    }
}
