package io.balsa.raft.transport.socket;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.transport.message.Frames;
import io.balsa.raft.transport.protocol.CloseReason;
import io.balsa.raft.transport.protocol.MalformedFrame;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.balsa.raft.transport.protocol.TrafficKind;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;

/// One connection to a member, from the attempt to its end. Runs on the event loop only.
final class OutboundConnection implements TransportProtocol.StreamListener {
    /// Is told about the connection, on the event loop.
    interface Owner {
        /// The right member has answered and accepts messages.
        ///
        /// @param answer what it says of itself
        void onOpen(Hello answer);

        /// There is room again after [OutboundConnection#isReady()] was false.
        void onReady();

        /// The connection has ended, whether it was open or not. The last call.
        void onClosed(String reason);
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
    private long pingsAnswered;
    private long pingSentAt;

    /// How often a ping was found unanswered. One ping is in progress at a time. This counts checks
    /// and not time, so that a process that was paused itself does not blame the others.
    private int unanswered;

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
                        () -> end("it did not answer in time"),
                        context.timing().connectNanos(),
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
        context.counters().bytesSent.add(frame.bytes());
    }

    @Override
    public void onReady() {
        if (isReady()) {
            owner.onReady();
        }
    }

    @Override
    public void onClosed(String reason) {
        end(reason);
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
                greet(frame);
            }
        } catch (MalformedFrame e) {
            end("what it answers makes no sense: " + e.why());
        }
    }

    private void greet(Frame frame) {
        var objection = context.handshake().objection(frame.getHello(), member);
        if (objection != null) {
            context.counters().handshakesRejected.increment();
            end(objection);
            return;
        }
        var confirmed = context.handshake().confirmed(hello, frame.getHello());
        if (confirmed == null) {
            context.counters().handshakesRejected.increment();
            end(context.handshake().wrongSecret(member.value()));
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
        owner.onOpen(frame.getHello());
    }

    private void onPing(long answered) {
        if (answered > pingsAnswered) {
            pingsAnswered = answered;
            context.counters().roundTrips.record(System.nanoTime() - pingSentAt, 1);
        }
    }

    private void ping() {
        if (pingsAnswered == pingsSent) {
            unanswered = 0;
            pingSentAt = System.nanoTime();
            stream.write(Frames.bare(head().setPing(++pingsSent)));
        } else if (++unanswered >= context.timing().pingsMissedMax()) {
            end("it does not answer any more");
        }
    }

    /// Closes the connection without telling the owner.
    void close() {
        closed = true;
        cancelTimer();
        stream.close(CloseReason.DONE, "closed");
    }

    private void end(String reason) {
        if (!closed) {
            close();
            owner.onClosed(reason);
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
