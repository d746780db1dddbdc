package io.balsa.raft.net.socket;

import static io.balsa.raft.net.protocol.MalformedFrame.require;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.message.Frames;
import io.balsa.raft.net.message.MessageDecoder;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.InboundStreams.InboundStream;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol.FrameStream;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A stream from another process. It delivers nothing before both sides have accepted each other,
/// and nothing after an invalid frame. Runs on the event loop only.
final class InboundConnection implements InboundStream {
    /// The member that uses the stream, and for which traffic.
    record Caller(MemberId member, TrafficKind traffic) {}

    /// The maximum number of consecutive challenges. Each is a response that the sender may never
    /// read. Several members may share one connection.
    private static final int CHALLENGES_MAX = 64;

    private final InboundConnections inboundConnections;
    private final FrameStream stream;
    private final Object address;
    private final Future<?> handshakeTimeout;
    private final ByteString nonce;
    private @Nullable Caller caller;
    private @Nullable Hello admitted;
    private @Nullable CompletableFuture<ByteString> response;
    private int challenges;
    private boolean isClosed;

    /// @param address the remote address, for log messages
    InboundConnection(InboundConnections inboundConnections, FrameStream stream, Object address) {
        this.inboundConnections = inboundConnections;
        this.stream = stream;
        this.address = address;
        this.nonce = inboundConnections.nonce();
        var context = inboundConnections.context();
        this.handshakeTimeout =
                context.loop()
                        .schedule(
                                () ->
                                        close(
                                                CloseReason.HANDSHAKE_TIMEOUT,
                                                "the handshake timed out"),
                                context.timing().connectNanos(),
                                TimeUnit.NANOSECONDS);
    }

    /// The address of the other side.
    Object address() {
        return address;
    }

    @Override
    public int frameBytesMax() {
        var bytesMax = inboundConnections.context().limits().frameBytesMax();
        return caller == null ? Math.min(bytesMax, UNIDENTIFIED_BYTES_MAX) : bytesMax;
    }

    @Override
    public void admitSender(byte[] start) {
        try {
            var hello = Frames.parseHello(start);
            var handshake = inboundConnections.context().handshake();
            if (handshake.secret() != null && hello.getProofsCount() == 0) {
                close(CloseReason.HANDSHAKE_REJECTED, handshake.wrongSecret(hello.getFrom()));
            } else {
                var unused = admits(hello);
            }
        } catch (MalformedFrame e) {
            reject(CloseReason.MALFORMED, "a malformed frame: " + e.why());
        }
    }

    @Override
    public void onFrame(byte[] bytes) {
        if (caller == null) {
            inboundConnections.onUnidentifiedFrame(this, bytes.length);
        }
        onFrame(bytes, null);
    }

    @Override
    public void onRequest(byte[] bytes, TrafficKind traffic) {
        onFrame(bytes, traffic);
    }

    private void onFrame(byte[] bytes, @Nullable TrafficKind expected) {
        if (isClosed) {
            return;
        }
        callerCounters().bytesReceived.add(bytes.length);
        if (expected == null && bytes.length > frameBytesMax()) {
            rejectOversize(bytes.length);
            return;
        }
        try {
            var frame = Frames.parse(bytes);
            var hasHello = caller == null || expected != null;
            if (caller == null && frame.hasRequest()) {
                serve(frame);
                return;
            }
            if (hasHello && !admits(frame.getHello())) {
                return;
            }
            var isNew = hasHello && acceptHello(frame.getHello(), expected);
            if (caller == null) {
                return;
            }
            if (!isNew || expected != null) {
                receive(caller.member(), frame);
            }
            if (isNew && !isClosed) {
                respondToHello(caller);
            }
        } catch (MalformedFrame e) {
            reject(CloseReason.MALFORMED, "a malformed frame: " + e.why());
        }
    }

    private Counters.Peer callerCounters() {
        var counters = inboundConnections.context().counters();
        return caller == null ? counters.ofUnknown() : counters.of(caller.member());
    }

    @Override
    public void rejectOversize(long bytes) {
        var bytesMax = inboundConnections.context().limits().frameBytesMax();
        reject(
                CloseReason.OVERSIZE,
                bytes <= bytesMax
                        ? "a frame of %d bytes before the handshake".formatted(bytes)
                        : ("a frame of %d bytes, but the limit is %d: give all members the"
                                        + " same frameBytesMax")
                                .formatted(bytes, bytesMax));
    }

    @Override
    public void reject(CloseReason closeReason, String what) {
        if (!isClosed) {
            callerCounters().framesRejected.increment();
            inboundConnections.warn(this, "sent " + what);
            close(closeReason, what);
        }
    }

    /// Whether the sender of `hello` belongs to this cluster and knows the secret, if there is one.
    /// Sends a challenge if the proof is missing.
    private boolean admits(Hello hello) {
        if (hello.equals(admitted)) {
            return true;
        }
        if (inboundConnections.context().handshake().self().equals(Identity.NONE)) {
            close(CloseReason.UNAVAILABLE, "it has not joined the cluster yet");
            return false;
        }
        if (!isAuthentic(
                hello, inboundConnections.context().handshake().rejectionReason(hello, null))) {
            return false;
        }
        admitted = hello;
        return true;
    }

    /// @param mismatch why `hello` is rejected even with a valid proof; null if it is not
    private boolean isAuthentic(Hello hello, @Nullable String mismatch) {
        var handshake = inboundConnections.context().handshake();
        var rejection = mismatch;
        var secret = handshake.secret();
        if (rejection == null && secret != null) {
            if (hello.getProofsCount() == 0 && challenges++ < CHALLENGES_MAX) {
                stream.write(Frames.hello(handshake.challenge(hello, nonce)));
                return false;
            }
            if (!secret.isProven(hello, nonce)) {
                rejection = handshake.wrongSecret(hello.getFrom());
            }
        }
        if (rejection != null) {
            inboundConnections.context().counters().handshakesRejected.increment();
            inboundConnections.warn(this, "was rejected: " + rejection);
            close(CloseReason.HANDSHAKE_REJECTED, rejection);
            return false;
        }
        challenges = 0;
        return true;
    }

    /// Starts the request of a process that is not a member, and responds once the caller repeats
    /// it after it has completed. The connection serves one request, within the handshake timeout.
    private void serve(Frame frame) {
        var hello = frame.getHello();
        var handshake = inboundConnections.context().handshake();
        if (!isAuthentic(hello, handshake.requestRejectionReason(hello))) {
            return;
        }
        if (response == null) {
            response = inboundConnections.serve(frame.getRequest(), address);
        }
        if (!response.isDone()) {
            return;
        }
        if (response.isCompletedExceptionally()) {
            close(CloseReason.DONE, String.valueOf(response.exceptionNow().getMessage()));
        } else if (stream.isReady()) {
            stream.write(Frames.bare(Frame.newBuilder().setResponse(response.resultNow())));
        }
    }

    /// Returns whether the caller has changed.
    private boolean acceptHello(Hello hello, @Nullable TrafficKind expected) throws MalformedFrame {
        var traffic = TrafficKind.of(hello.getTraffic());
        require(
                expected == null || traffic == expected,
                "a frame is sent to the path of its traffic kind");
        var sender = new Caller(MemberId.of(hello.getFrom()), traffic);
        var isNew = !sender.equals(caller);
        if (isNew) {
            onCaller(sender, hello);
        }
        return isNew;
    }

    private void onCaller(Caller sender, Hello hello) {
        handshakeTimeout.cancel(false);
        if (caller != null) {
            inboundConnections.onClosed(caller, this);
        }
        caller = sender;
        inboundConnections.onOpen(sender, hello, this);
    }

    /// With a secret, the challenge was already the response.
    private void respondToHello(Caller sender) {
        var handshake = inboundConnections.context().handshake();
        if (handshake.secret() != null) {
            return;
        }
        stream.write(Frames.hello(handshake.hello(sender.member(), sender.traffic())));
    }

    private void receive(MemberId from, Frame frame) throws MalformedFrame {
        var messages = MessageDecoder.messages(frame);
        inboundConnections.context().counters().messagesReceived.add(messages.size());
        for (var message : messages) {
            inboundConnections.deliver(from, message);
        }
        if (frame.getPing() != 0) {
            echoPing(frame.getPing());
        }
    }

    /// A member has one ping outstanding at a time, so the stream should always be writable.
    private void echoPing(long ping) {
        if (stream.isReady()) {
            stream.write(Frames.ping(ping));
        } else {
            close(CloseReason.NOT_READING, "ping responses are not being read");
        }
    }

    @Override
    public void close(CloseReason closeReason, String why) {
        if (!isClosed) {
            onEnd();
            stream.close(closeReason, why);
        }
    }

    @Override
    public void onEnd() {
        isClosed = true;
        handshakeTimeout.cancel(false);
        if (caller != null) {
            inboundConnections.onClosed(caller, this);
        }
    }

    @Override
    public String toString() {
        return caller == null
                ? "a connection from " + address
                : "member %s from %s".formatted(caller.member(), address);
    }
}
