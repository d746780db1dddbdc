package io.balsa.server.port.large;

import io.balsa.server.port.large.LazyMessage.Leaf;
import io.balsa.server.port.large.LazyMessage.Parent;
import io.balsa.server.port.large.LazyMessage.WireFields;
import io.balsa.server.port.large.MessageSink.MessageEncoding;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;

import java.nio.ByteBuffer;

/// Protobuf in gRPC's Length-Prefixed-Message.
public final class GrpcEncoding implements MessageEncoding {
    /// The bytes before each message: not compressed, and its length.
    public static final int PREFIX_BYTES = 5;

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
    public void beforeChild(Parent parent, boolean isFirst, LazyMessage child, ByteBuf out) {
        if (isFirst) {
            out.writeBytes(parent.head().toByteArray());
        }
        var field = parent.field().getNumber();
        var bytes = WireFields.size(field, child.size()) - child.size();
        WireFields.putLength(claim(out, bytes), field, child.size());
    }

    /// With a wrong size, the client would misread everything that follows.
    @Override
    public void leaf(Leaf leaf, ByteBuf out) {
        var target = claim(out, leaf.size());
        leaf.encoder().accept(target);
        if (target.hasRemaining()) {
            throw new IllegalStateException(
                    "a message is %d bytes shorter than announced".formatted(target.remaining()));
        }
    }

    /// A view of the next `bytes` of `out`, which count as written.
    private static ByteBuffer claim(ByteBuf out, long bytes) {
        var size = Math.toIntExact(bytes);
        var start = out.writerIndex();
        if (out.writableBytes() < size) {
            out.capacity(Math.addExact(start, size));
        }
        return out.writerIndex(start + size).internalNioBuffer(start, size);
    }

    @Override
    public void afterChildren(Parent parent, ByteBuf out) {}

    @Override
    public void afterMessage(ByteBuf out) {}
}
