package io.balsa.server.net.large;

import com.google.protobuf.Message;

import io.balsa.server.net.large.LazyMessage.Parent;
import io.grpc.StatusException;

/// A wire format for a [LazyMessage]. Each method returns the bytes for one place in its tree.
public interface MessageEncoding {

    /// What precedes a whole message.
    ///
    /// @throws StatusException if the format cannot hold it
    byte[] beforeMessage(LazyMessage message) throws StatusException;

    /// What precedes a child. Before the first, that includes the parent's head.
    byte[] beforeChild(Parent parent, boolean isFirst, LazyMessage child);

    byte[] leaf(Message content);

    /// What follows the last child.
    byte[] afterChildren(Parent parent);

    /// What follows a whole message.
    byte[] afterMessage();
}
