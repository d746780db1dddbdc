package io.balsa.raft.net.message;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.spi.Transport;
import io.balsa.raft.transport.v1.Wire;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Sends the members' messages through an application's [Transport], each as one frame.
///
/// That transport is application code, so it is called on a lane of its own.
public final class EncodingTransport implements PeerTransport {
    /// Further messages are dropped.
    private static final long QUEUED_BYTES_MAX = 64L << 20;

    private static final long CLOSE_NANOS_MAX = 5_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(Transport.class);

    private final Transport transport;
    private final long cluster;
    private final LaneRuntime runtime;
    private final Lane lane;
    private final Map<GroupId, Receiver> receivers = new ConcurrentHashMap<>();
    private final Queue<Callbacks.Action> calls = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    // Only the first of several failures in a row is logged.
    private boolean isFailing;
    private volatile boolean isRejecting;

    private EncodingTransport(Transport transport, long cluster, LaneRuntime runtime) {
        this.transport = transport;
        this.cluster = cluster;
        this.runtime = runtime;
        lane = runtime.lane("send", this::run);
    }

    public static EncodingTransport start(Transport transport, long cluster, LaneRuntime runtime)
            throws IOException {
        var started = new EncodingTransport(transport, cluster, runtime);
        try {
            Callbacks.runIo("Transport.start", () -> transport.start(started.new Inbound()));
            return started;
        } catch (IOException | RuntimeException failure) {
            started.close();
            throw failure;
        }
    }

    @Override
    public Link join(GroupId group, Receiver receiver) {
        if (receivers.putIfAbsent(group, receiver) != null) {
            throw new IllegalStateException("group %d has already joined".formatted(group.value()));
        }
        return new Link() {
            @Override
            public void members(SortedMap<MemberId, String> addresses) {
                add(() -> transport.addresses(addresses));
            }

            @Override
            public void send(MemberId to, PeerMessage message) {
                var outbound = OutboundMessage.of(group, message);
                if (receiver.equals(receivers.get(group)) && queuedBytes.get() < QUEUED_BYTES_MAX) {
                    queuedBytes.addAndGet(outbound.bytes());
                    add(() -> encodeAndSend(to, outbound));
                }
            }

            @Override
            public void close() {
                receivers.remove(group, receiver);
            }
        };
    }

    private void add(Callbacks.Action call) {
        calls.add(call);
        lane.wake();
    }

    private void run() {
        for (var call = calls.poll(); call != null && !isClosed.get(); call = calls.poll()) {
            attempt(call);
        }
    }

    private void attempt(Callbacks.Action call) {
        try {
            Callbacks.run("the transport", call);
            isFailing = false;
        } catch (Callbacks.Failure failure) {
            if (!isFailing) {
                LOG.warn("{}; messages are lost", failure.getMessage(), failure.getCause());
            }
            isFailing = true;
        }
    }

    private void encodeAndSend(MemberId to, OutboundMessage outbound) throws IOException {
        queuedBytes.addAndGet(-outbound.bytes());
        var head = Wire.Frame.newBuilder().setHello(Wire.Hello.newBuilder().setCluster(cluster));
        var frame = MessageEncoder.frameOf(head, List.of(outbound));
        var traffic = Transport.Traffic.valueOf(TrafficKind.of(outbound.message()).name());
        transport.send(to, traffic, frame.toByteArray());
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            receivers.clear();
            Callbacks.await(
                    Callbacks.runAside(
                            runtime::execute,
                            () -> {
                                lane.close();
                                attempt(transport::close);
                            }),
                    CLOSE_NANOS_MAX);
        }
    }

    private final class Inbound implements Transport.Receiver {
        @Override
        public void onMessage(MemberId from, byte[] message) {
            try {
                var frame = Frames.parse(message);
                MalformedFrame.require(
                        frame.getHello().getCluster() == cluster, "it belongs to this cluster");
                for (var incoming : MessageDecoder.messages(frame)) {
                    var receiver = receivers.get(incoming.group());
                    if (receiver != null) {
                        receiver.onMessage(from, incoming.message());
                    }
                }
                isRejecting = false;
            } catch (MalformedFrame malformed) {
                if (!isRejecting) {
                    LOG.warn("dropped a message from {}: {}", from, malformed.getMessage());
                }
                isRejecting = true;
            }
        }

        @Override
        public void onUnreachable(MemberId member) {
            receivers.values().forEach(receiver -> receiver.onUnreachable(member));
        }

        @Override
        public void onDisconnected(MemberId member) {
            receivers.values().forEach(receiver -> receiver.onDisconnected(member));
        }
    }
}
