package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;

import io.balsa.server.net.large.LazyMessage;
import io.balsa.server.net.large.LazyMessage.Parent;
import io.balsa.server.net.large.MessageEncoding;

import java.nio.ByteBuffer;

/// JSON as [ResponseWriter] prints it, except that the large field of an object comes last.
///
/// @param before precedes each message
/// @param after follows each message
record JsonEncoding(String before, String after) implements MessageEncoding {
    /// For the response to a unary call.
    static final JsonEncoding SINGLE = new JsonEncoding("", "");

    /// For the responses of a stream.
    static final JsonEncoding LINES = new JsonEncoding("{\"result\":", "}\n");

    @Override
    public byte[] beforeMessage(LazyMessage message) {
        return before.getBytes(UTF_8);
    }

    @Override
    public byte[] beforeChild(Parent parent, boolean isFirst, LazyMessage child) {
        if (!isFirst) {
            return new byte[] {','};
        }
        var head = ResponseWriter.print(parent.head());
        var open = head.equals("{}") ? "{" : head.substring(0, head.length() - 1) + ",";
        var field = parent.field();
        return "%s\"%s\":%s"
                .formatted(open, field.getName(), field.isRepeated() ? "[" : "")
                .getBytes(UTF_8);
    }

    @Override
    public byte[] leaf(Message content) {
        return ResponseWriter.print(content).getBytes(UTF_8);
    }

    @Override
    public byte[] afterChildren(Parent parent) {
        return (parent.field().isRepeated() ? "]}" : "}").getBytes(UTF_8);
    }

    @Override
    public byte[] afterMessage() {
        return after.getBytes(UTF_8);
    }

    /// A whole message that has been printed already.
    ByteBuffer enclose(byte[] message) {
        var whole = ByteBuffer.allocate(before.length() + message.length + after.length());
        return whole.put(before.getBytes(UTF_8)).put(message).put(afterMessage()).flip();
    }
}
