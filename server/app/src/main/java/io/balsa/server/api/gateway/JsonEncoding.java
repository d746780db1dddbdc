package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.net.large.LazyMessage;
import io.balsa.server.net.large.LazyMessage.Leaf;
import io.balsa.server.net.large.LazyMessage.Parent;
import io.balsa.server.net.large.MessageEncoding;
import io.netty.buffer.ByteBuf;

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
    public void beforeChild(Parent parent, boolean isFirst, LazyMessage child, ByteBuf out) {
        out.writeCharSequence(isFirst ? opening(parent) : ",", UTF_8);
    }

    private static String opening(Parent parent) {
        var head = ResponseWriter.print(parent.head());
        var open = head.equals("{}") ? "{" : head.substring(0, head.length() - 1) + ",";
        var field = parent.field();
        return "%s\"%s\":%s".formatted(open, field.getName(), field.isRepeated() ? "[" : "");
    }

    @Override
    public void leaf(Leaf leaf, ByteBuf out) {
        out.writeBytes(ResponseWriter.print(leaf.content().get()).getBytes(UTF_8));
    }

    @Override
    public void afterChildren(Parent parent, ByteBuf out) {
        out.writeCharSequence(parent.field().isRepeated() ? "]}" : "}", UTF_8);
    }

    @Override
    public void afterMessage(ByteBuf out) {
        out.writeCharSequence(after, UTF_8);
    }

    /// A whole message that has been printed already.
    ByteBuffer enclose(byte[] message) {
        var whole = ByteBuffer.allocate(before.length() + message.length + after.length());
        return whole.put(before.getBytes(UTF_8)).put(message).put(after.getBytes(UTF_8)).flip();
    }
}
