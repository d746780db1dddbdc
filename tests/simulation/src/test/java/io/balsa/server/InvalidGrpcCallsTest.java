package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/// Checks calls that no generated gRPC client sends.
class InvalidGrpcCallsTest {

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void returnsInvalidArgumentForAMalformedMessage() {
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
    void returnsInvalidArgumentForAMalformedHeader() {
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
