package io.balsa.raft.grpc;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.transport.PrintableText;
import io.balsa.raft.transport.protocol.CloseReason;
import io.balsa.raft.transport.protocol.Disconnect;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.balsa.raft.transport.protocol.TransportProtocol.OutboundStream;
import io.balsa.raft.transport.protocol.TransportProtocol.StreamListener;
import io.balsa.tls.TlsFailures;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

/// A call to another member. Runs on the event loop only.
final class OutboundCall extends ClientCall.Listener<byte[]> implements OutboundStream {
    private final ManagedChannel channel;
    private final ClientCall<OutboundFrame, byte[]> call;
    private final EventLoop loop;
    private @Nullable StreamListener listener;
    private boolean isClosed;

    OutboundCall(ManagedChannel channel, EventLoop loop) {
        this.channel = channel;
        this.call = channel.newCall(ConnectMethod.CLIENT, CallOptions.DEFAULT);
        this.loop = loop;
    }

    @Override
    public void open(StreamListener listener) {
        this.listener = listener;
        call.start(this, new Metadata());
        call.request(1);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void write(OutboundFrame frame) {
        call.sendMessage(frame);
    }

    @Override
    public void onMessage(byte[] bytes) {
        confined(() -> {
            if (!isClosed) {
                owner().onFrame(bytes);
                call.request(1);
            }
        });
    }

    @Override
    public void onReady() {
        confined(() -> owner().onReady());
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        confined(() -> owner().onClosed(disconnect(status, trailers)));
    }

    private StreamListener owner() {
        return requireNonNull(listener);
    }

    @Override
    public void close(CloseReason closeReason, String why) {
        isClosed = true;
        call.cancel(why, null);
        channel.shutdownNow();
    }

    /// gRPC does not guarantee that it calls on the event loop.
    private void confined(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
            return;
        }
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ignored) {
            // The transport was closed.
        }
    }

    private static Disconnect disconnect(Status status, Metadata trailers) {
        var cause = status.getCause();
        if (cause != null
                && (cause.getMessage() != null || TlsFailures.explain(cause).isPresent())) {
            var failure = Disconnect.of(cause);
            return new Disconnect(failure.kind(), PrintableText.brief(failure.reason()));
        }
        var reason =
                PrintableText.brief(
                        Objects.requireNonNullElse(
                                status.getDescription(), status.getCode().toString()));
        var isUnavailable = trailers.containsKey(ConnectMethod.UNAVAILABLE);
        return status.getCode() == Status.Code.UNAVAILABLE && !isUnavailable
                ? Disconnect.network(reason)
                : Disconnect.announced(isUnavailable, reason);
    }
}
