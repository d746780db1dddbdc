package io.balsa.server.api.binding;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;

/// Keeps a token in use while its call is open: a client that waits for an event or a lock for an
/// hour still needs the token afterwards.
final class TokenHolder<Q> extends SimpleForwardingServerCallListener<Q> {
    private final Runnable release;

    TokenHolder(ServerCall.Listener<Q> listener, Runnable release) {
        super(listener);
        this.release = release;
    }

    @Override
    public void onCancel() {
        release.run();
        super.onCancel();
    }

    @Override
    public void onComplete() {
        release.run();
        super.onComplete();
    }
}
