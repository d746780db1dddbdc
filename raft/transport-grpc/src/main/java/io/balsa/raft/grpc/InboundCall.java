package io.balsa.raft.grpc;

import static java.util.Objects.requireNonNullElse;

import io.balsa.raft.transport.protocol.CloseReason;
import io.balsa.raft.transport.protocol.FrameStream;
import io.balsa.raft.transport.protocol.InboundStream;
import io.balsa.raft.transport.protocol.InboundStreams;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/// A call from another member. Runs on the event loop only.
final class InboundCall extends ServerCall.Listener<byte[]> implements FrameStream {
    private final ServerCall<byte[], OutboundFrame> call;
    private final InboundStream inbound;
    private boolean isClosed;

    InboundCall(ServerCall<byte[], OutboundFrame> call, InboundStreams inboundStreams) {
        this.call = call;
        var address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        this.inbound =
                inboundStreams.receive(this, requireNonNullElse(address, "an unknown address"));
        call.sendHeaders(new Metadata());
        call.request(1);
    }

    @Override
    public void onMessage(byte[] bytes) {
        if (!isClosed) {
            inbound.onFrame(bytes);
            call.request(1);
        }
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
    public void close(CloseReason closeReason, String why) {
        isClosed = true;
        var trailers = new Metadata();
        if (closeReason == CloseReason.UNAVAILABLE) {
            trailers.put(ConnectMethod.UNAVAILABLE, "true");
        }
        call.close(status(closeReason).withDescription(why), trailers);
    }

    private static Status status(CloseReason closeReason) {
        return switch (closeReason) {
            case DONE -> Status.OK;
            case HANDSHAKE_TIMEOUT -> Status.DEADLINE_EXCEEDED;
            case HANDSHAKE_REJECTED -> Status.FAILED_PRECONDITION;
            case MALFORMED -> Status.INVALID_ARGUMENT;
            case OVERSIZE, NOT_READING -> Status.RESOURCE_EXHAUSTED;
            case REPLACED -> Status.ABORTED;
            case UNAVAILABLE -> Status.UNAVAILABLE;
        };
    }

    @Override
    public void onHalfClose() {
        inbound.close(CloseReason.DONE, "");
    }

    @Override
    public void onCancel() {
        isClosed = true;
        inbound.onEnd();
    }

    @Override
    public void onComplete() {
        isClosed = true;
        inbound.onEnd();
    }
}
