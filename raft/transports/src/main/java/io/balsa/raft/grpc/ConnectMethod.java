package io.balsa.raft.grpc;

import io.balsa.raft.net.protocol.OutboundFrame;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/// The single method of the gRPC service, for client and server.
///
/// Frames are passed as raw bytes. If a marshaller throws, gRPC closes the stream without a
/// message, whereas the frame parser can report what is wrong.
final class ConnectMethod {
    static final String SERVICE = "balsa.raft.v1.Transport";

    /// The trailer that tells a member's own status `UNAVAILABLE` from that of a broken connection.
    static final Metadata.Key<String> UNAVAILABLE =
            Metadata.Key.of("balsa-unavailable", Metadata.ASCII_STRING_MARSHALLER);

    static final MethodDescriptor<OutboundFrame, byte[]> CLIENT = of(new Writing(), new Reading());
    static final MethodDescriptor<byte[], OutboundFrame> SERVER = of(new Reading(), new Writing());

    private ConnectMethod() {}

    private static <Q, A> MethodDescriptor<Q, A> of(
            Marshaller<Q> requests, Marshaller<A> responses) {
        return MethodDescriptor.newBuilder(requests, responses)
                .setType(MethodType.BIDI_STREAMING)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Connect"))
                .build();
    }

    private static final class Writing implements Marshaller<OutboundFrame> {
        @Override
        public InputStream stream(OutboundFrame frame) {
            return new ByteArrayInputStream(frame.toByteArray());
        }

        @Override
        public OutboundFrame parse(InputStream bytes) {
            throw new UnsupportedOperationException("frames are parsed from bytes");
        }
    }

    private static final class Reading implements Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] frame) {
            throw new UnsupportedOperationException("frames are written by an OutboundFrame");
        }

        /// Members do not use compression, so gRPC knows the length.
        @Override
        public byte[] parse(InputStream stream) {
            try {
                var bytes = new byte[stream.available()];
                stream.readNBytes(bytes, 0, bytes.length);
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
