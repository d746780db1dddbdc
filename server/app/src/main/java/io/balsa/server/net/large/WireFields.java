package io.balsa.server.net.large;

import static com.google.protobuf.CodedOutputStream.computeTagSize;
import static com.google.protobuf.CodedOutputStream.computeUInt64SizeNoTag;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import java.nio.ByteBuffer;

/// Writes protobuf fields to a buffer, for messages whose bytes come straight from the store.
public final class WireFields {
    private static final int WIRE_TYPE_BITS = 3;

    private WireFields() {}

    /// The encoded size of a field that holds a message or bytes of this size.
    public static long size(int field, long size) {
        return computeTagSize(field) + computeUInt64SizeNoTag(size) + size;
    }

    /// The encoded size of an integer field, which is left out if it is zero.
    public static int numberSize(int field, long number) {
        return number == 0 ? 0 : computeTagSize(field) + computeUInt64SizeNoTag(number);
    }

    /// Begins a field that holds a message or bytes of this size.
    public static void putLength(ByteBuffer target, int field, long size) {
        putVarint(target, field << WIRE_TYPE_BITS | WIRETYPE_LENGTH_DELIMITED);
        putVarint(target, size);
    }

    /// Writes an integer field, unless it is zero.
    public static void putNumber(ByteBuffer target, int field, long number) {
        if (number != 0) {
            putVarint(target, field << WIRE_TYPE_BITS | WIRETYPE_VARINT);
            putVarint(target, number);
        }
    }

    private static void putVarint(ByteBuffer target, long number) {
        var rest = number;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            target.put((byte) (rest | 0x80));
        }
        target.put((byte) rest);
    }
}
