package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

import io.balsa.server.service.request.CallerContext;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/// Writes the responses of a gRPC method as JSON. As in etcd, field names are those of the .proto
/// files, and default values are omitted.
///
/// @param type the response type
record ResponseWriter<A>(MethodDescriptor<?, A> method, Descriptor type) {
    private static final int SMALL_BYTES_MAX = 16 << 10;

    private static final JsonFormat.Printer JSON =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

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
            return JSON.print(message);
        } catch (InvalidProtocolBufferException impossible) {
            throw new UncheckedIOException(impossible);
        }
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
}
