package io.balsa.raft.net.socket;

import io.balsa.base.time.Backoff;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.message.MessageEncoder;
import io.balsa.raft.net.message.OutboundMessage;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Sends one kind of traffic to one member, and reconnects as often as necessary. Any thread may
/// send. Everything else runs on the event loop.
final class TrafficSender implements OutboundConnection.Owner {
    private final MemberId member;
    private final Dialer dialer;
    private final TrafficKind traffic;
    private final ConnectionContext context;
    private final Reachability reachability;
    private final Counters.Peer counters;
    private final EventLoop loop;
    private final SendQueue queue;
    private final SplittableRandom jitter = new SplittableRandom();
    private final Backoff backoff;
    private int redials;

    /// True from the request for a flush until it starts writing. It stays true while the
    /// connection is not writable, to avoid useless wake-ups of the event loop.
    private final AtomicBoolean isFlushDue = new AtomicBoolean();

    private final Runnable flush = this::flush;

    private @Nullable OutboundConnection connection;

    /// A later attempt beside a [#connection] that is not open yet.
    private @Nullable OutboundConnection spare;

    private @Nullable Future<?> nextSpare;
    private @Nullable Future<?> redial;
    private long openedAt;
    private boolean isOpen;
    private boolean isClosed;

    TrafficSender(
            MemberId member,
            PossibleAddresses addresses,
            TrafficKind traffic,
            ConnectionContext context,
            Reachability r) {
        this.member = member;
        this.dialer = context.dialer(addresses);
        this.traffic = traffic;
        this.context = context;
        this.reachability = r;
        this.counters = context.counters().of(member);
        this.loop = context.loop();
        this.queue = new SendQueue(context.limits());
        this.backoff =
                new Backoff(context.timing().backoffMinNanos(), context.timing().backoffMaxNanos());
    }

    /// Queues `message`, or drops it. Can be called on any thread, and never blocks.
    void send(OutboundMessage message) {
        switch (queue.offer(message)) {
            case QUEUED -> {
                if (isFlushDue.compareAndSet(false, true)) {
                    context.flushScheduler().add(flush);
                }
            }
            case FULL_NOW -> {
                counters.messagesDropped.increment();
                context.execute(reachability::onOverflow);
            }
            case DROPPED -> counters.messagesDropped.increment();
        }
    }

    void open() {
        queue.open();
        context.execute(this::dial);
    }

    private void dial() {
        redial = null;
        if (!isClosed) {
            queue.open();
            dialer.next(this::connect, this::onConnectFailed);
        }
    }

    private void connect(InetSocketAddress address, SocketSettings sockets) {
        if (!isClosed) {
            Supplier<OutboundConnection> attempts =
                    () ->
                            new OutboundConnection(
                                    context,
                                    member,
                                    context.protocol().dial(address, traffic, sockets),
                                    this);
            connection = attempts.get();
            scheduleSpare(attempts);
            connection.dial(traffic);
        }
    }

    /// A handshake may hang because its bytes were lost, or be slow because the member is busy. So
    /// the first attempt keeps its long timeout, and a fresh one may overtake it.
    private void scheduleSpare(Supplier<OutboundConnection> attempts) {
        var silenceNanos = context.timing().pingNanos() * context.timing().pingsMissedMax();
        Runnable dialSpare =
                () -> {
                    dropSpare();
                    scheduleSpare(attempts);
                    spare = attempts.get();
                    spare.dial(traffic);
                };
        nextSpare = loop.schedule(dialSpare, silenceNanos, TimeUnit.NANOSECONDS);
    }

    private void dropSpare() {
        if (nextSpare != null) {
            nextSpare.cancel(false);
        }
        if (spare != null) {
            spare.close();
            spare = null;
        }
    }

    /// Skips the backoff and reconnects now, because the member has shown that it is up.
    void reconnectNow() {
        if (redial != null && redial.cancel(false)) {
            dial();
        }
    }

    @Override
    public void onOpen(OutboundConnection opened, Hello response) {
        if (opened.equals(spare)) {
            spare = connection;
            connection = opened;
        }
        dropSpare();
        isOpen = true;
        if (dialer.dropsTls()) {
            context.plaintext().onConnected(this);
            endOnceUnlisted(opened, true);
        }
        dialer.onConnected();
        reachability.onHello(response);
        openedAt = System.nanoTime();
        reachability.onConnected(traffic);
        counters.setConnected(true);
        flush();
    }

    /// Ends a connection without TLS once its member should have TLS, but not before that member
    /// has had time to learn so too.
    private void endOnceUnlisted(OutboundConnection opened, boolean wasListed) {
        if (isClosed || !opened.equals(connection)) {
            return;
        }
        var isListed = dialer.isStillListed();
        if (isListed || wasListed) {
            Runnable again = () -> endOnceUnlisted(opened, isListed);
            var unused =
                    loop.schedule(again, context.timing().backoffMaxNanos(), TimeUnit.NANOSECONDS);
        } else {
            opened.end(Disconnect.rejection("its peer URL now has TLS: restart it with TLS"));
        }
    }

    @Override
    public void onReady() {
        flush();
    }

    private void flush() {
        if (connection == null || !connection.isReady()) {
            return;
        }
        isFlushDue.set(false);
        do {
            var messages = queue.take();
            if (messages.isEmpty()) {
                return;
            }
            write(connection, messages);
        } while (connection != null && connection.isReady());
    }

    private void write(OutboundConnection connection, List<OutboundMessage> messages) {
        var frame = MessageEncoder.frameOf(connection.head(), messages);
        if (frame.bytes() > context.limits().frameBytesMax()) {
            counters.messagesDropped.add(messages.size());
            reachability.onOversize(frame.bytes(), context.limits().frameBytesMax());
            return;
        }
        connection.write(frame);
    }

    @Override
    public void onClosed(OutboundConnection closed, Disconnect disconnect) {
        if (closed.equals(spare)) {
            spare = null;
            return;
        }
        dropSpare();
        connection = null;
        context.plaintext().onDisconnected(this);
        if (isOpen) {
            onLost(disconnect);
        } else {
            onConnectFailed(disconnect);
        }
    }

    /// A steady connection is redialled at once, which shows whether the member's process has
    /// ended.
    private void onLost(Disconnect disconnect) {
        isOpen = false;
        context.counters().connectionsLost.increment();
        if (System.nanoTime() - openedAt > context.timing().backoffMaxNanos()) {
            redials = 0;
            onBroken(disconnect, 0);
        } else {
            onBroken(disconnect, backoff.nanos(redials++, jitter));
        }
    }

    private void onConnectFailed(Disconnect disconnect) {
        if (!isClosed) {
            onBroken(disconnect, dialer.hasUntried() ? 0 : backoff.nanos(redials++, jitter));
            reachability.onConnectFailed();
        }
    }

    private void onBroken(Disconnect disconnect, long redialDelayNanos) {
        counters.messagesDropped.add(queue.shut());
        redial = loop.schedule(this::dial, redialDelayNanos, TimeUnit.NANOSECONDS);
        reachability.onBroken(traffic, disconnect);
        counters.setConnected(reachability.isConnected());
    }

    /// Closes the sender permanently. Queued messages are dropped.
    void close() {
        isClosed = true;
        queue.shut();
        dropSpare();
        context.plaintext().onDisconnected(this);
        if (redial != null) {
            redial.cancel(false);
        }
        if (connection != null) {
            connection.close();
        }
    }

    /// The bounded FIFO queue of messages for one member. Any thread adds messages, and the event
    /// loop removes them.
    ///
    /// It holds references to the log's payloads, which are copied only when a frame is written.
    static final class SendQueue {
        /// What happened to a message.
        enum Verdict {
            QUEUED,
            /// Dropped: the first message to find the queue full.
            FULL_NOW,
            /// Dropped like those before it, because the queue is full or closed.
            DROPPED
        }

        private final TransportLimits limits;
        private final ArrayDeque<OutboundMessage> messages = new ArrayDeque<>();
        private long bytes;
        private boolean shut = true;
        private boolean overflowed;

        SendQueue(TransportLimits limits) {
            this.limits = limits;
        }

        synchronized Verdict offer(OutboundMessage message) {
            if (shut) {
                return Verdict.DROPPED;
            }
            if (!messages.isEmpty()
                    && (messages.size() >= limits.queuedMessagesMax()
                            || bytes + message.bytes() > limits.queuedBytesMax())) {
                var isFirst = !overflowed;
                overflowed = true;
                return isFirst ? Verdict.FULL_NOW : Verdict.DROPPED;
            }
            messages.add(message);
            bytes += message.bytes();
            return Verdict.QUEUED;
        }

        /// Removes enough messages for one frame; none if the queue is empty.
        synchronized List<OutboundMessage> take() {
            var taken = new ArrayList<OutboundMessage>();
            var remaining = (long) limits.frameBytesTarget();
            for (var next = messages.peek(); next != null; next = messages.peek()) {
                remaining -= next.bytes();
                if (remaining < 0 && !taken.isEmpty()) {
                    break;
                }
                taken.add(messages.remove());
                bytes -= next.bytes();
            }
            overflowed &= !messages.isEmpty();
            return taken;
        }

        synchronized void open() {
            shut = false;
        }

        /// Drops all messages, and further ones until the queue is opened. Returns how many were
        /// dropped.
        synchronized int shut() {
            var dropped = messages.size();
            shut = true;
            messages.clear();
            bytes = 0;
            overflowed = false;
            return dropped;
        }
    }
}
