package io.balsa.server.api.etcd;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/// A pre-encoded message, in parts that other messages can share. Concatenated protobuf messages
/// merge into one.
final class EncodedResponse extends InputStream implements Drainable, KnownLength {
    /// It parses only for a client in this process, whose large responses are assembled.
    static final Marshaller<EncodedResponse> MARSHALLER =
            new Marshaller<>() {
                @Override
                public InputStream stream(EncodedResponse response) {
                    return response;
                }

                @Override
                public EncodedResponse parse(InputStream stream) {
                    try {
                        return new EncodedResponse(List.of(stream.readAllBytes()));
                    } catch (IOException impossible) {
                        throw new UncheckedIOException(impossible);
                    }
                }
            };

    private final List<byte[]> parts;
    private final int size;

    /// Created lazily, for callers that read instead of draining.
    private @Nullable InputStream whole;

    EncodedResponse(List<byte[]> parts) {
        this.parts = parts;
        var sum = 0;
        for (var part : parts) {
            sum = Math.addExact(sum, part.length);
        }
        this.size = sum;
    }

    /// The bytes of the message.
    int size() {
        return size;
    }

    /// The parts of the message, which must not be modified.
    List<byte[]> parts() {
        return parts;
    }

    @Override
    public int available() throws IOException {
        return whole == null ? size : whole.available();
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
        for (var part : parts) {
            target.write(part);
        }
        return size;
    }

    @Override
    public int read() throws IOException {
        return whole().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return whole().read(target, offset, length);
    }

    private InputStream whole() throws IOException {
        if (whole == null) {
            var bytes = new ByteArrayOutputStream(size);
            drainTo(bytes);
            whole = new ByteArrayInputStream(bytes.toByteArray());
        }
        return whole;
    }
}
