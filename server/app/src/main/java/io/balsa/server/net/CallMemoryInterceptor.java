package io.balsa.server.net;

import static java.util.Objects.requireNonNull;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

import java.io.IOException;
import java.io.UncheckedIOException;

/// Rejects gRPC calls and responses that exceed the memory budgets ([CallMemory]), and fails calls
/// whose requests do not arrive in time ([GrpcConnection]).
final class CallMemoryInterceptor implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var memory = (CallMemory) GrpcCalls.MEMORY.get();
        var connection = requireNonNull(call.getAttributes().get(GrpcConnection.KEY));
        var stream = requireNonNull(call.getAttributes().get(FrameWriter.KEY)).lastStream();
        var type = LargeUnaryMethods.type(call.getMethodDescriptor());
        var guarded = new Guarded<>(call, type, memory);
        var isStream = !type.clientSendsOneMessage();
        var method = call.getMethodDescriptor().getFullMethodName();
        var owner =
                connection
                        .client()
                        .classify(method, GrpcCalls.credentials(headers, call.getAttributes()));
        var full =
                memory.begin(
                        connection,
                        stream,
                        owner,
                        isStream,
                        why -> guarded.close(why, new Metadata()));
        if (full != null) {
            guarded.close(full, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        connection.await(memory);
        if (!type.serverSendsOneMessage()) {
            call.setOnReadyThreshold(1); // `isReady` now means that everything has been sent.
        }
        return new Arriving<>(next.startCall(guarded, headers), guarded, connection);
    }

    /// The call as its service sees it. Once the call has ended or a response was rejected, further
    /// messages from the service are dropped.
    private static final class Guarded<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final MethodType type;
        private final CallMemory memory;
        private boolean isClosed;

        Guarded(ServerCall<Q, A> call, MethodType type, CallMemory memory) {
            super(call);
            this.type = type;
            this.memory = memory;
        }

        /// Returns whether the complete request may go to the service, which it may unless the call
        /// has ended. A service finishes a unary call even if the client disconnects, but not a
        /// stream.
        synchronized boolean dispatch() {
            if (!isClosed && type == MethodType.UNARY) {
                memory.onRequestComplete();
            } else if (!isClosed && type == MethodType.SERVER_STREAMING && !memory.stayOpen()) {
                close(memory.openCallsFull(), new Metadata());
            }
            return !isClosed;
        }

        synchronized boolean isClosed() {
            return isClosed;
        }

        @Override
        public synchronized boolean isReady() {
            return super.isReady() || memory.maySendAhead();
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!isClosed) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(A message) {
            if (isClosed) {
                return;
            }
            var bytes = size(message);
            if (memory.reserveResponse(bytes, super.isReady())) {
                super.sendMessage(message);
            } else {
                close(memory.responsesFull(bytes, type.serverSendsOneMessage()), new Metadata());
            }
        }

        /// The size of the encoded message, computed without encoding it.
        private long size(A message) {
            try (var stream = getMethodDescriptor().streamResponse(message)) {
                return stream.available();
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!isClosed) {
                isClosed = true;
                memory.onResponded();
                super.close(status, trailers);
            }
        }
    }

    /// Receives the client's messages.
    private static final class Arriving<Q> extends SimpleForwardingServerCallListener<Q> {
        private final Guarded<Q, ?> call;
        private final GrpcConnection connection;

        Arriving(ServerCall.Listener<Q> service, Guarded<Q, ?> call, GrpcConnection connection) {
            super(service);
            this.call = call;
            this.connection = connection;
        }

        @Override
        public void onMessage(Q message) {
            if (!call.isClosed()) {
                super.onMessage(message);
            }
            call.memory.onDelivered();
        }

        @Override
        public void onHalfClose() {
            connection.ended(call.memory);
            if (call.dispatch()) {
                super.onHalfClose();
            }
        }

        @Override
        public void onCancel() {
            connection.ended(call.memory);
            super.onCancel();
        }

        @Override
        public void onComplete() {
            connection.ended(call.memory);
            super.onComplete();
        }
    }
}
