package io.balsa.server.port.large;

import io.balsa.server.port.large.LazyMessage.Leaf;
import io.balsa.server.port.large.LazyMessage.Parent;
import io.balsa.server.port.large.MessageSink.MessageEncoding;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.ListIterator;

/// Encodes one [LazyMessage] piece by piece, into the buffers of a [MessageSink]. Between two
/// pieces it holds only its position in the tree. One thread at a time may use it.
public final class MessagePieces {
    /// Only a single leaf makes a piece larger.
    public static final int PIECE_BYTES = 512 << 10;

    /// Room for what surrounds a leaf, so that a buffer rarely has to grow.
    private static final int FRAMING_BYTES = 128;

    /// Consecutive bytes of a message.
    ///
    /// @param bytes must be released
    /// @param isLast whether it ends the message
    public record Piece(ByteBuf bytes, boolean isLast) {}

    /// A parent whose children are being encoded.
    private record Position(Parent parent, ListIterator<LazyMessage> children) {}

    private final LazyMessage message;
    private final MessageSink sink;
    private final MessageEncoding encoding;
    private final byte[] prefix;
    private final Deque<Position> path = new ArrayDeque<>();

    /// @throws StatusException if the sink's encoding cannot hold the message
    public MessagePieces(LazyMessage message, MessageSink sink) throws StatusException {
        this.message = message;
        this.sink = sink;
        this.encoding = sink.encoding();
        this.prefix = encoding.beforeMessage(message);
    }

    /// The next piece, unless the last has been returned. May read the disk.
    public Piece next() {
        var out = sink.allocate((int) Math.min(message.size() + FRAMING_BYTES, PIECE_BYTES));
        try {
            if (path.isEmpty()) {
                enter(message, out.writeBytes(prefix));
            }
            fill(out);
            return new Piece(out.retain(), path.isEmpty());
        } finally {
            out.release();
        }
    }

    private void fill(ByteBuf out) {
        while (!path.isEmpty()) {
            var position = path.getLast();
            if (!position.children.hasNext()) {
                encoding.afterChildren(path.removeLast().parent, out);
                continue;
            }
            var isFirst = !position.children.hasPrevious();
            var child = position.children.next();
            var bytes = FRAMING_BYTES + (child instanceof Leaf ? child.size() : 0);
            if (out.isReadable() && out.writerIndex() + bytes > PIECE_BYTES) {
                position.children.previous();
                return;
            }
            if (bytes > PIECE_BYTES) { // It would grow to twice the size.
                out.capacity(Math.toIntExact(out.writerIndex() + bytes));
            }
            encoding.beforeChild(position.parent, isFirst, child, out);
            enter(child, out);
        }
        encoding.afterMessage(out);
    }

    private void enter(LazyMessage child, ByteBuf out) {
        switch (child) {
            case Parent parent -> path.add(new Position(parent, parent.children().listIterator()));
            case Leaf leaf -> encoding.leaf(leaf, out);
        }
    }
}
