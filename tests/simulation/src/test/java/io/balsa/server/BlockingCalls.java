package io.balsa.server;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.InternalClientCalls;

/// Advances virtual time where a blocking stub would park its thread, so that the stub finds the
/// response there when it looks for it.
///
/// The iterator of a server stream reads one response ahead. Read a stream that does not end with a
/// [StreamReader] instead.
record BlockingCalls(VirtualMembers members) implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        var isFromAStub = options.getOption(InternalClientCalls.getStubTypeOption()) != null;
        return isFromAStub
                        && InternalClientCalls.getStubType(options)
                                == InternalClientCalls.StubType.BLOCKING
                ? new Call<>(call, members)
                : call;
    }

    private static final class Call<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final VirtualMembers members;

        /// A unary call requests two responses, so it waits until it is closed.
        private int outstanding;

        private boolean isSent;
        private boolean isClosed;

        Call(ClientCall<Q, A> call, VirtualMembers members) {
            super(call);
            this.members = members;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onMessage(A message) {
                            outstanding--;
                            super.onMessage(message);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            isClosed = true;
                            super.onClose(status, trailers);
                        }
                    },
                    headers);
        }

        @Override
        public void request(int count) {
            outstanding += count;
            super.request(count);
            awaitResponse();
        }

        @Override
        public void halfClose() {
            super.halfClose();
            isSent = true;
            awaitResponse();
        }

        private void awaitResponse() {
            members.runUntil(() -> !isSent || isClosed || outstanding == 0);
        }
    }
}
