package io.balsa.server.net.large;

import io.balsa.server.net.large.LazyMessage.Leaf;
import io.balsa.server.net.large.LazyMessage.Parent;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;

/// A wire format for a [LazyMessage]. Each method encodes one place in its tree.
public interface MessageEncoding {

    /// What precedes a whole message.
    ///
    /// @throws StatusException if the format cannot hold it
    byte[] beforeMessage(LazyMessage message) throws StatusException;

    /// What precedes a child. Before the first, that includes the parent's head.
    void beforeChild(Parent parent, boolean isFirst, LazyMessage child, ByteBuf out);

    /// May read the disk.
    void leaf(Leaf leaf, ByteBuf out);

    /// What follows the last child.
    void afterChildren(Parent parent, ByteBuf out);

    /// What follows a whole message.
    void afterMessage(ByteBuf out);
}
