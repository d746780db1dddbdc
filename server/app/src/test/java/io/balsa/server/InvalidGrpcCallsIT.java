package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.server.net.Http2Frames;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;

/// Checks HTTP/2 requests that no gRPC client sends.
class InvalidGrpcCallsIT {
    private static final int CANCEL = 8;

    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void returnsInvalidArgumentForAMalformedMessage() throws Exception {
        var channel = members.channel(members.alone());

        for (var method :
                new MethodDescriptor<?, ?>[] {KVGrpc.getPutMethod(), KVGrpc.getTxnMethod()}) {
            var ofBytes = method.toBuilder(new Bytes(), new Bytes()).build();

            assertThatThrownBy(() ->
                            ClientCalls.blockingUnaryCall(
                                    channel,
                                    ofBytes,
                                    CallOptions.DEFAULT,
                                    new byte[] {(byte) 0xff}))
                    .hasMessageContaining(
                            "INVALID_ARGUMENT: malformed request for etcdserverpb.KV/");
        }
    }

    @Test
    void returnsInvalidArgumentForAMalformedHeader() throws Exception {
        var headers = new Metadata();
        var once = Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER);
        headers.put(once, new byte[] {(byte) 0xff});
        var numbered = MetadataUtils.newAttachHeadersInterceptor(headers);
        var keys = KVGrpc.newBlockingStub(members.channel(members.alone()));

        assertThatThrownBy(() ->
                        keys.withInterceptors(numbered)
                                .put(PutRequest.newBuilder().setKey(copyFromUtf8("a")).build()))
                .hasMessageContaining("INVALID_ARGUMENT: balsa: the header balsa-once-bin");
    }

    @Test
    void closesTheConnectionOfAClientThatResetsAllItsStreams() throws Exception {
        var server = members.alone();
        var address = server.clientAddress();
        try (var socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(60_000);
            var out = new ByteArrayOutputStream();
            var frames = Http2Frames.begin(out);
            for (var stream = 1; stream < 40_000; stream += 2) {
                frames.call(stream, "/etcdserverpb.KV/Put");
                frames.write(Http2Frames.RST_STREAM, stream, new byte[] {0, 0, 0, CANCEL});
            }
            try {
                out.writeTo(socket.getOutputStream());
            } catch (SocketException _) {
                // The connection was closed before everything was read.
            }

            assertThat(all(socket.getInputStream())).contains("too_many_rststreams");
        }
        try (var socket = new Socket(address.host(), address.port())) {
            var scrape = "GET /metrics HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(scrape.getBytes(US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .containsPattern("grpc_calls_cancelled_total\\{node_id=\"1\"} [1-9]");
        }
    }

    /// The received bytes, even if the connection ended with a reset.
    private static String all(InputStream in) throws IOException {
        var heard = new ByteArrayOutputStream();
        try {
            in.transferTo(heard);
        } catch (SocketException _) {
            // The port closed the connection while bytes were still being sent.
        }
        return heard.toString(ISO_8859_1);
    }

    private static final class Bytes implements Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
    }
}
