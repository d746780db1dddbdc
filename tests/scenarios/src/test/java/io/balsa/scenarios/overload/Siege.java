package io.balsa.scenarios.overload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;

import io.balsa.scenarios.MemberProcess;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;

/// The connections of one attack on a member. They stay open until it is closed. Thread-safe.
final class Siege implements AutoCloseable {
    static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final MemberProcess member;
    private final Deque<AutoCloseable> connections = new ConcurrentLinkedDeque<>();
    private final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();

    Siege(MemberProcess member) {
        this.member = member;
    }

    /// How often each gRPC code and HTTP status was seen.
    Map<String, Integer> outcomes() {
        return outcomes;
    }

    /// @param windowBytes how much of each response the member may send
    ManagedChannel channel(int windowBytes) {
        var channel =
                NettyChannelBuilder.forTarget(member.clientAddress())
                        .usePlaintext()
                        .disableRetry()
                        .directExecutor()
                        .flowControlWindow(windowBytes)
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build();
        connections.add(() -> channel.shutdownNow().awaitTermination(60, SECONDS));
        return channel;
    }

    /// Starts a call, of which no response is read. Completes with its headers, or when it ends.
    ///
    /// @param token empty for none
    CompletableFuture<?> call(
            ManagedChannel channel,
            Descriptors.MethodDescriptor schema,
            String token,
            Message request) {
        var method =
                MethodDescriptor.newBuilder(new Raw(), new Raw())
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(
                                schema.getService().getFullName() + "/" + schema.getName())
                        .build();
        var headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(TOKEN, token);
        }
        var outcome = new CompletableFuture<String>();
        var call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata received) {
                        outcome.complete("OK");
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.complete(status.getCode().name());
                    }
                },
                headers);
        call.sendMessage(request.toByteArray());
        if (!schema.isClientStreaming()) {
            call.halfClose();
        }
        // A channel that is shut down would still start the calls that wait for a stream.
        connections.addFirst(() -> call.cancel("the attack is over", null));
        return outcome.thenAccept(this::count);
    }

    /// Sends bytes on a new connection, and reads no more than the status of the response.
    CompletableFuture<?> send(int port, byte[] bytes) {
        var socket = new Socket();
        connections.add(socket);
        var outcome = new CompletableFuture<String>();
        Thread.startVirtualThread(() -> {
            try {
                socket.setReceiveBufferSize(4_096);
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                socket.getOutputStream().write(bytes);
                var line = new String(socket.getInputStream().readNBytes(12), ISO_8859_1);
                outcome.complete(line.startsWith("HTTP/") ? line.substring(9) : "closed");
            } catch (IOException _) {
                outcome.complete("closed");
            }
        });
        return outcome.thenAccept(this::count);
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    @Override
    public void close() {
        try {
            for (var connection : connections) {
                connection.close();
            }
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            throw new UnsupportedOperationException("no response is read");
        }
    }
}
