package io.balsa.server.port;

import static io.grpc.stub.ServerCalls.asyncBidiStreamingCall;
import static io.grpc.stub.ServerCalls.asyncUnaryCall;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.server.port.grpc.GrpcCalls;
import io.balsa.server.port.grpc.MessageBatches;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/// A gRPC echo service that uses plain strings instead of protobuf.
final class EchoService implements BindableService {
    static final MethodDescriptor<String, String> ONCE = method("Once", MethodType.UNARY);

    /// Discards the request, and never responds.
    static final MethodDescriptor<String, String> NEVER = method("Never", MethodType.UNARY);

    static final MethodDescriptor<String, String> FOREVER =
            method("Forever", MethodType.BIDI_STREAMING);

    /// The same, for which [PortFixture#BY_TOKEN] uses the reserve.
    static final MethodDescriptor<String, String> RENEW =
            method("Renew", MethodType.BIDI_STREAMING);

    /// Echoes each message with [MessageBatches], as watches do.
    static final MethodDescriptor<String, String> BATCHES =
            method("Batches", MethodType.BIDI_STREAMING);

    /// Calls of [#NEVER] that stay open.
    final AtomicInteger forgotten = new AtomicInteger();

    /// Streams that the port or the client has aborted.
    final AtomicInteger aborted = new AtomicInteger();

    private final CompletableFuture<?> turn;

    EchoService() {
        this(CompletableFuture.completedFuture(null));
    }

    /// @param turn calls get their response once it completes
    EchoService(CompletableFuture<?> turn) {
        this.turn = turn;
    }

    /// Sends `text` to the service behind `channel`, and returns the response.
    static String say(Channel channel, String text) {
        return ClientCalls.blockingUnaryCall(channel, ONCE, CallOptions.DEFAULT, text);
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder("test.Echo")
                .addMethod(ONCE, asyncUnaryCall(this::reply))
                .addMethod(NEVER, asyncUnaryCall(this::forget))
                .addMethod(FOREVER, asyncBidiStreamingCall(Responses::new))
                .addMethod(RENEW, asyncBidiStreamingCall(Responses::new))
                .addMethod(BATCHES, (call, _) -> batches(call))
                .build();
    }

    private static ServerCall.Listener<String> batches(ServerCall<String, String> call) {
        var batches = requireNonNull(MessageBatches.of(GrpcCalls.MEMORY.get(), () -> {}));
        call.sendHeaders(new Metadata());
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(String text) {
                batches.add(List.of(text.getBytes(UTF_8)));
                batches.send();
            }

            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        };
    }

    private void forget(String text, StreamObserver<String> client) {
        ((ServerCallStreamObserver<String>) client).setOnCancelHandler(() -> {});
        if (GrpcCalls.MEMORY.get().stayOpen(0)) {
            forgotten.incrementAndGet();
        } else {
            client.onError(Status.RESOURCE_EXHAUSTED.asException());
        }
    }

    private void reply(String text, StreamObserver<String> client) {
        ((ServerCallStreamObserver<String>) client).setOnCancelHandler(() -> {});
        var _ =
                turn.thenRunAsync(
                        () -> {
                            client.onNext(text);
                            client.onCompleted();
                        },
                        Thread::startVirtualThread);
    }

    private final class Responses implements StreamObserver<String> {
        private final StreamObserver<String> client;

        Responses(StreamObserver<String> client) {
            this.client = client;
        }

        @Override
        public void onNext(String text) {
            client.onNext(text);
        }

        @Override
        public void onError(Throwable gone) {
            aborted.incrementAndGet();
        }

        @Override
        public void onCompleted() {
            client.onCompleted();
        }
    }

    private static MethodDescriptor<String, String> method(String name, MethodType type) {
        return MethodDescriptor.newBuilder(new Text(), new Text())
                .setType(type)
                .setFullMethodName("test.Echo/" + name)
                .build();
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream bytes) {
            try {
                return new String(bytes.readAllBytes(), UTF_8);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
