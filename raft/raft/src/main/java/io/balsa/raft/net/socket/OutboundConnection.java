package io.balsa.raft.net.socket;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.message.Frames;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;

/// One connection to a member, from dialling to close. Runs on the event loop only.
final class OutboundConnection implements TransportProtocol.StreamListener {
    /// Receives the connection's events, on the event loop.
    interface Owner {
        /// The handshake has succeeded, and the member accepts messages.
        ///
        /// @param response its side of the handshake
        void onOpen(OutboundConnection opened, Hello response);

        /// The connection is writable again after [OutboundConnection#isReady()] was false.
        void onReady();

        /// The connection has ended, whether it was open or not. The last call.
        void onClosed(OutboundConnection closed, Disconnect disconnect);
    }

    private final ConnectionContext context;
    private final EventLoop loop;
    private final MemberId member;
    private final Owner owner;
    private final TransportProtocol.OutboundStream stream;
    private Hello hello = Hello.getDefaultInstance();
    private @Nullable Future<?> timer;
    private boolean open;
    private boolean closed;
    private long pingsSent;
    private long pingsAcknowledged;
    private long pingSentAt;

    /// How many checks found the ping outstanding; there is one ping at a time. Counts checks
    /// rather than time, so that a process that was paused does not blame its peers.
    private int missedChecks;

    OutboundConnection(
            ConnectionContext context,
            MemberId member,
            TransportProtocol.OutboundStream stream,
            Owner owner) {
        this.context = context;
        this.loop = context.loop();
        this.member = member;
        this.owner = owner;
        this.stream = stream;
    }

    void dial(TrafficKind traffic) {
        timer =
                loop.schedule(
                        () -> end(Disconnect.network("the connection attempt timed out")),
                        context.sockets().handshakeNanos(),
                        TimeUnit.NANOSECONDS);
        stream.open(this);
        hello = context.handshake().hello(member, traffic);
        stream.write(Frames.hello(hello));
    }

    boolean isReady() {
        return open && stream.isReady();
    }

    /// The beginning of each frame.
    Frame.Builder head() {
        var head = Frame.newBuilder();
        return context.protocol().sendsHelloWithEachFrame() ? head.setHello(hello) : head;
    }

    void write(OutboundFrame frame) {
        stream.write(frame);
        context.counters().framesSent.increment();
        context.counters().of(member).bytesSent.add(frame.bytes());
    }

    @Override
    public void onReady() {
        if (isReady()) {
            owner.onReady();
        }
    }

    @Override
    public void onClosed(Disconnect disconnect) {
        end(disconnect);
    }

    @Override
    public void onFrame(byte[] bytes) {
        if (closed) {
            return;
        }
        try {
            var frame = Frames.parse(bytes);
            if (open) {
                onPing(frame.getPing());
            } else {
                completeHandshake(frame);
            }
        } catch (MalformedFrame e) {
            end(Disconnect.rejection("it sent a malformed frame: " + e.why()));
        }
    }

    private void completeHandshake(Frame frame) {
        var rejection = context.handshake().rejectionReason(frame.getHello(), member);
        if (rejection != null) {
            context.counters().handshakesRejected.increment();
            end(Disconnect.rejection(rejection));
            return;
        }
        var confirmed = context.handshake().confirmed(hello, frame.getHello());
        if (confirmed == null) {
            context.counters().handshakesRejected.increment();
            end(Disconnect.rejection(context.handshake().wrongSecret(member.value())));
            return;
        }
        if (!confirmed.equals(hello) && !context.protocol().sendsHelloWithEachFrame()) {
            stream.write(Frames.hello(confirmed));
        }
        hello = confirmed;
        open = true;
        cancelTimer();
        var pause = context.timing().pingNanos();
        timer = loop.scheduleWithFixedDelay(this::ping, pause, pause, TimeUnit.NANOSECONDS);
        owner.onOpen(this, frame.getHello());
    }

    private void onPing(long ping) {
        if (ping > pingsAcknowledged) {
            pingsAcknowledged = ping;
            context.counters().of(member).roundTrips.record(System.nanoTime() - pingSentAt, 1);
        }
    }

    private void ping() {
        if (pingsAcknowledged == pingsSent) {
            missedChecks = 0;
            pingSentAt = System.nanoTime();
            stream.write(Frames.bare(head().setPing(++pingsSent)));
        } else if (++missedChecks >= context.timing().pingsMissedMax()) {
            end(Disconnect.network("it stopped responding to pings"));
        }
    }

    /// Closes the connection without notifying the owner.
    void close() {
        closed = true;
        cancelTimer();
        stream.close(CloseReason.DONE, "closed");
    }

    void end(Disconnect disconnect) {
        if (!closed) {
            close();
            owner.onClosed(this, disconnect);
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
