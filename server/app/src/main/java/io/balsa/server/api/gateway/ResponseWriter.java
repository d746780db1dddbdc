package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.server.port.large.LazyMessage.Leaf;
import io.balsa.server.port.large.LazyMessage.Parent;
import io.balsa.server.port.large.MessageSink.MessageEncoding;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.netty.buffer.ByteBuf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/// Writes the responses of a gRPC method as JSON. As in etcd, field names are those of the .proto
/// files, and default values are omitted.
///
/// @param type the response type
record ResponseWriter<A>(MethodDescriptor<?, A> method, Descriptor type) {
    private static final int SMALL_BYTES_MAX = 16 << 10;

    private static final JsonFormat.Printer JSON =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    /// An escaped backslash, or one of `&'<=>`, which the printer escapes and etcd does not.
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u00(2[67]|3[cde]))");

    /// @throws IllegalArgumentException if the responses are not protobuf messages
    static <A> ResponseWriter<A> of(MethodDescriptor<?, A> method) {
        if (method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema) {
            return new ResponseWriter<>(method, schema.getMethodDescriptor().getOutputType());
        }
        throw new IllegalArgumentException("no JSON mapping for " + method.getFullMethodName());
    }

    /// Encodes a response as UTF-8 JSON. A large one is encoded by a worker, at the caller's
    /// expense.
    CompletableFuture<byte[]> json(A message, CallerContext caller) {
        return size(message) > SMALL_BYTES_MAX
                ? caller.encode(() -> encoded(message))
                : CompletableFuture.supplyAsync(
                        () -> encoded(message), caller.runtime().background());
    }

    private byte[] encoded(A message) {
        return print(message(message)).getBytes(UTF_8);
    }

    static String print(Message message) {
        try {
            return withoutHtmlEscapes(JSON.print(message));
        } catch (InvalidProtocolBufferException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static String withoutHtmlEscapes(String json) {
        return json.indexOf('\\') < 0
                ? json
                : ESCAPE.matcher(json)
                        .replaceAll(escape ->
                                escape.group(1) == null
                                        ? "$0"
                                        : Character.toString(
                                                Integer.parseInt(escape.group(1), 16)));
    }

    /// The bytes that gRPC would send.
    int size(A message) {
        try (var encoded = method.streamResponse(message)) {
            return encoded.available();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// Some services send messages that are already encoded.
    private Message message(A response) {
        if (response instanceof Message message) {
            return message;
        }
        try (var encoded = method.streamResponse(response)) {
            return DynamicMessage.parseFrom(type, encoded);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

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
}
