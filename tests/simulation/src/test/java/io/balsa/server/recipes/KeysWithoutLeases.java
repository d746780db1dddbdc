package io.balsa.server.recipes;

import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/// Makes a member respond to transactions as etcd 3.7 does: a keys-only range has no leases.
final class KeysWithoutLeases implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private TxnRequest request = TxnRequest.getDefaultInstance();

            @Override
            public void sendMessage(Q message) {
                if (message instanceof TxnRequest transaction) {
                    request = transaction;
                }
                super.sendMessage(message);
            }

            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            @SuppressWarnings("unchecked") // R is TxnResponse there.
                            public void onMessage(R message) {
                                super.onMessage(
                                        message instanceof TxnResponse response
                                                ? (R) withoutLeases(request, response)
                                                : message);
                            }
                        },
                        headers);
            }
        };
    }

    private static TxnResponse withoutLeases(TxnRequest request, TxnResponse response) {
        var steps = response.getSucceeded() ? request.getSuccessList() : request.getFailureList();
        var changed = response.toBuilder();
        for (var i = 0; i < steps.size(); i++) {
            if (steps.get(i).getRequestRange().getKeysOnly()) {
                for (var key :
                        changed.getResponsesBuilder(i)
                                .getResponseRangeBuilder()
                                .getKvsBuilderList()) {
                    key.clearLease();
                }
            }
        }
        return changed.build();
    }
}
