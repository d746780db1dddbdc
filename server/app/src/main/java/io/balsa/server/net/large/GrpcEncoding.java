package io.balsa.server.net.large;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;

import io.balsa.server.net.large.LazyMessage.Parent;
import io.grpc.Status;
import io.grpc.StatusException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Protobuf in gRPC's Length-Prefixed-Message.
public final class GrpcEncoding implements MessageEncoding {
    /// The bytes before each message: not compressed, and its length.
    public static final int PREFIX_BYTES = 5;

    private static final byte[] NOTHING = {};

    /// Protobuf has no messages of 2 GiB or more. etcd fails them with the same code.
    @Override
    public byte[] beforeMessage(LazyMessage message) throws StatusException {
        if (message.size() > Integer.MAX_VALUE) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription(
                            ("balsa: a response of %d bytes exceeds protobuf's 2 GiB. If this was"
                                            + " a write, it was applied. Read in pages, or watch"
                                            + " with fragments")
                                    .formatted(message.size()))
                    .asException();
        }
        return ByteBuffer.allocate(PREFIX_BYTES).put((byte) 0).putInt((int) message.size()).array();
    }

    @Override
    public byte[] beforeChild(Parent parent, boolean isFirst, LazyMessage child) {
        var field = parent.field().getNumber();
        var size =
                (isFirst ? parent.head().getSerializedSize() : 0)
                        + CodedOutputStream.computeTagSize(field)
                        + CodedOutputStream.computeUInt64SizeNoTag(child.size());
        var bytes = new byte[size];
        var out = CodedOutputStream.newInstance(bytes);
        try {
            if (isFirst) {
                parent.head().writeTo(out);
            }
            out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt64NoTag(child.size());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes;
    }

    @Override
    public byte[] leaf(Message content) {
        return content.toByteArray();
    }

    @Override
    public byte[] afterChildren(Parent parent) {
        return NOTHING;
    }

    @Override
    public byte[] afterMessage() {
        return NOTHING;
    }
}
