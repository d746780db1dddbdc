package io.balsa.scenarios.hostile;

import com.google.protobuf.ByteString;

import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.UUID;

/// Plain gRPC, without the retries of the Java client, which would hide failed requests.
final class Rpc {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<byte[]> ONCE =
            Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private Rpc() {}

    static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    static NettyChannelBuilder channel(int port) {
        return NettyChannelBuilder.forAddress(address(port))
                .usePlaintext()
                .disableRetry()
                .directExecutor();
    }

    static Channel withToken(Channel channel, String token) {
        return withHeader(channel, TOKEN, token);
    }

    /// Makes the writes on a channel idempotent.
    static Channel withOnce(Channel channel, IdempotencyKey once) {
        return withHeader(channel, ONCE, once.toByteArray());
    }

    /// The first attempt of the first write of a new session.
    static IdempotencyKey newSession() {
        return IdempotencyKey.newBuilder()
                .setClientId(bytes(UUID.randomUUID().toString()))
                .setOpens(true)
                .setFirstAttempt(true)
                .build();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /// The end of the range of all keys with a prefix that ends with a slash.
    static ByteString prefixEnd(String prefix) {
        return bytes(prefix.substring(0, prefix.length() - 1) + (char) ('/' + 1));
    }

    private static <T> Channel withHeader(Channel channel, Metadata.Key<T> key, T value) {
        var headers = new Metadata();
        headers.put(key, value);
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
