package io.balsa.server.net.large;

import com.google.protobuf.Message;

import io.balsa.server.net.large.LazyMessage.Leaf;
import io.balsa.server.net.large.LazyMessage.Parent;
import io.grpc.StatusException;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.ListIterator;

/// Encodes one [LazyMessage] piece by piece. Between two pieces it holds only its position in the
/// tree. One thread at a time may use it.
public final class MessagePieces {
    /// A piece ends with the leaf that takes it to this size.
    private static final int PIECE_BYTES = 256 << 10;

    /// Consecutive bytes of a message.
    ///
    /// @param size of all parts
    /// @param isLast whether it ends the message
    public record Piece(List<byte[]> parts, int size, boolean isLast) {}

    /// A parent whose children are being encoded.
    private record Position(Parent parent, ListIterator<LazyMessage> children) {}

    private final MessageEncoding encoding;
    private final Deque<Position> path = new ArrayDeque<>();
    private List<byte[]> parts = new ArrayList<>();
    private int size;

    /// @throws StatusException if the encoding cannot hold the message
    public MessagePieces(LazyMessage message, MessageEncoding encoding) throws StatusException {
        this.encoding = encoding;
        add(encoding.beforeMessage(message));
        enter(message);
    }

    /// The next piece, unless the last has been returned. May read the disk.
    public Piece next() {
        while (size < PIECE_BYTES && !path.isEmpty()) {
            var position = path.getLast();
            if (position.children.hasNext()) {
                var isFirst = !position.children.hasPrevious();
                var child = position.children.next();
                add(encoding.beforeChild(position.parent, isFirst, child));
                enter(child);
            } else {
                add(encoding.afterChildren(path.removeLast().parent));
            }
        }
        if (path.isEmpty()) {
            add(encoding.afterMessage());
        }
        var piece = new Piece(parts, size, path.isEmpty());
        parts = new ArrayList<>();
        size = 0;
        return piece;
    }

    private void enter(LazyMessage message) {
        switch (message) {
            case Parent parent -> path.add(new Position(parent, parent.children().listIterator()));
            case Leaf leaf -> add(encoding.leaf(content(leaf)));
        }
    }

    /// With a wrong size, the client would misread everything that follows.
    private static Message content(Leaf leaf) {
        var content = leaf.content().get();
        if (content.getSerializedSize() != leaf.size()) {
            throw new IllegalStateException(
                    "a message of %d bytes was announced with %d"
                            .formatted(content.getSerializedSize(), leaf.size()));
        }
        return content;
    }

    private void add(byte[] part) {
        parts.add(part);
        size += part.length;
    }
}
