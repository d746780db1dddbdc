package io.balsa.raft.net.protocol;

import static io.balsa.raft.net.protocol.MalformedFrame.require;

import com.google.protobuf.WireFormat;

import io.balsa.raft.transport.v1.Wire.Frame;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/// The last field of a frame: a checksum of all bytes before it.
public final class FrameChecksum {
    /// A tag and a number of fixed size.
    public static final int FIELD_BYTES = 1 + Integer.BYTES;

    private static final byte TAG =
            (byte) (Frame.CHECKSUM_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_FIXED32);

    private FrameChecksum() {}

    /// Writes the field into the last of the remaining bytes of `frame`.
    static void seal(ByteBuffer frame) {
        var end = frame.limit();
        var checksum = new CRC32C();
        checksum.update(frame.limit(end - FIELD_BYTES));
        frame.limit(end).order(ByteOrder.LITTLE_ENDIAN).put(TAG).putInt((int) checksum.getValue());
    }

    /// Checks that `frame` ends with the right checksum.
    public static void verify(byte[] frame) throws MalformedFrame {
        var end = frame.length - FIELD_BYTES;
        require(end >= 0 && frame[end] == TAG, "a frame ends with its checksum");
        var checksum = new CRC32C();
        checksum.update(frame, 0, end);
        var sent = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN).getInt(end + 1);
        require(sent == (int) checksum.getValue(), "a frame matches its checksum");
    }
}
