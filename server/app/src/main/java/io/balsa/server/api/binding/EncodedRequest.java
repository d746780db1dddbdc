package io.balsa.server.api.binding;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;

import io.balsa.kv.store.model.Problem;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.balsa.wire.etcd.KVGrpc;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/// A protobuf message from a client, not yet decoded.
///
/// What decoding costs depends on the number of fields, not on their size: a megabyte is one value
/// or half a million empty messages. So the fields are counted first, which stops at a limit.
public final class EncodedRequest<Q> implements Pipeline.Message {
    /// A message with this many fields decodes in microseconds.
    private static final int CHEAP_FIELDS_MAX = 256;

    /// A transaction with 10,000 operations has fewer.
    private static final int FIELDS_MAX = 200_000;

    /// The memory of a field in a message, and in the request that is built from that.
    private static final int FIELD_BYTES = 160;

    /// This many bytes of packed numbers count as one field.
    private static final int PACKED_BYTES = 256;

    /// The parser rejects deeper messages.
    private static final int DEPTH_MAX = 100;

    private final Type<Q> type;
    private final byte[] bytes;

    private EncodedRequest(Type<Q> type, byte[] bytes) {
        this.type = type;
        this.bytes = bytes;
    }

    /// The requests of one method.
    ///
    /// @param sharesBytes whether decoded byte strings refer to the encoded message. That saves a
    ///   copy, but keeps all of it in memory, which only a short call is charged for
    record Type<Q>(
            String method,
            Descriptor descriptor,
            Parser<? extends Message> parser,
            Class<Q> javaType,
            boolean sharesBytes)
            implements Marshaller<EncodedRequest<Q>> {

        /// @throws IllegalArgumentException if the requests of the method are not protobuf messages
        static <Q> Type<Q> of(MethodDescriptor<Q, ?> method, boolean sharesBytes) {
            if (method.getRequestMarshaller() instanceof PrototypeMarshaller<Q> requests
                    && requests.getMessagePrototype() instanceof Message empty) {
                return new Type<>(
                        method.getFullMethodName(),
                        empty.getDescriptorForType(),
                        DiscardUnknownFieldsParser.wrap(empty.getParserForType()),
                        requests.getMessageClass(),
                        sharesBytes);
            }
            throw new IllegalArgumentException(
                    method.getFullMethodName() + " does not use protobuf");
        }

        @Override
        public InputStream stream(EncodedRequest<Q> request) {
            return new ByteArrayInputStream(request.bytes);
        }

        @Override
        public EncodedRequest<Q> parse(InputStream stream) {
            try {
                if (stream instanceof KnownLength) {
                    var bytes = new byte[stream.available()];
                    stream.readNBytes(bytes, 0, bytes.length);
                    return new EncodedRequest<>(this, bytes);
                }
                return new EncodedRequest<>(this, stream.readAllBytes());
            } catch (IOException broken) {
                throw malformed(method, broken).asRuntimeException();
            }
        }
    }

    /// The encoded size in bytes.
    public int size() {
        return bytes.length;
    }

    /// A write is copied into a command. A message that will be rejected unread takes nothing.
    @Override
    public long decodedBytes() {
        try {
            var in = CodedInputStream.newInstance(bytes);
            var left = fieldsLeft(in, type.descriptor, FIELDS_MAX, 0);
            return left < 0 ? 0 : bytes.length + (long) FIELD_BYTES * (FIELDS_MAX - left);
        } catch (IOException malformed) {
            return 0;
        }
    }

    @Override
    public boolean isCheap() {
        try {
            return hasAtMost(CHEAP_FIELDS_MAX);
        } catch (IOException malformed) {
            return true; // Decoding will fail at the same position.
        }
    }

    /// The message, without its unknown fields.
    ///
    /// @throws StatusException if it is malformed, or has too many fields
    public Q decode() throws StatusException {
        try {
            if (!hasAtMost(FIELDS_MAX)) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("etcdserver: request is too large")
                        .asException();
            }
            var in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            in.enableAliasing(type.sharesBytes);
            var message = type.parser.parseFrom(in);
            in.checkLastTagWas(0);
            return type.javaType.cast(message);
        } catch (IOException broken) {
            throw malformed(type.method, broken).asException();
        }
    }

    private boolean hasAtMost(int fields) throws IOException {
        // A field has at least two bytes.
        return bytes.length <= 2 * CHEAP_FIELDS_MAX
                || fieldsLeft(CodedInputStream.newInstance(bytes), type.descriptor, fields, 0) >= 0;
    }

    /// Subtracts the fields of a message from `allowed`, until that is negative.
    private static int fieldsLeft(CodedInputStream in, Descriptor type, int allowed, int depth)
            throws IOException {
        var left = allowed;
        for (var tag = in.readTag(); tag != 0 && --left >= 0; tag = in.readTag()) {
            var wireType = WireFormat.getTagWireType(tag);
            var field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (wireType == WireFormat.WIRETYPE_START_GROUP
                    || wireType == WireFormat.WIRETYPE_END_GROUP) {
                throw new InvalidProtocolBufferException("proto3 has no groups");
            }
            if (wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED || field == null) {
                in.skipField(tag);
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE && depth < DEPTH_MAX) {
                var outer = in.pushLimit(in.readRawVarint32());
                left = fieldsLeft(in, field.getMessageType(), left, depth + 1);
                in.popLimit(outer);
            } else {
                var length = in.readRawVarint32();
                in.skipRawBytes(length);
                left -= field.isPackable() ? length / PACKED_BYTES : 0;
            }
            if (left < 0) {
                break;
            }
        }
        return left;
    }

    /// Protobuf gives up on a deeply nested transaction before the service can reject it. Only the
    /// exception message distinguishes this from other failures.
    private static Status malformed(String method, IOException broken) {
        var isTransaction = method.equals(KVGrpc.getTxnMethod().getFullMethodName());
        return isTransaction
                        && String.valueOf(broken.getMessage())
                                .contains("too many levels of nesting")
                ? Status.INVALID_ARGUMENT.withDescription(
                        "etcdserver: " + Problem.TOO_DEEP.message())
                : CallErrorInterceptor.malformed(method, broken);
    }
}
