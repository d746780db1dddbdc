package io.balsa.server.port.limit;

import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.RequestMemory.CallClassifier;
import io.balsa.server.kernel.request.admission.ConnectionLimit;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.kernel.runtime.memory.Payer;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLSession;

/// Tracks the owner of a connection of either protocol, and applies that owner's limits.
///
/// Each request is charged to its own owner. Memory that belongs to no single request, such as
/// buffers and incomplete heads, is charged to the connection's owner: the owner of its latest
/// request, with trusted requests taking precedence, and then ordinary ones. Before the first
/// request, the owner is the client's address, untrusted.
///
/// Confined to the connection's event loop.
public final class ClientConnection {
    /// RFC 9113 §6.5.2 recommends no less.
    private static final int CALLS_MIN = 100;

    /// A client that is shed connects again at once, so its handshake waits for this long. That
    /// must leave a probe enough of its second.
    private static final long RECONNECT_NANOS = 250_000_000;

    /// The event that closes a connection once its requests in progress have ended.
    public record Drain() {}

    /// Set on the channel of a connection that has carried a request for the store.
    public static final AttributeKey<Boolean> USES_STORE = AttributeKey.valueOf("uses store");

    /// What all connections of a port share.
    ///
    /// @param sockets counts the open connections, including those that are being displaced
    /// @param isShedding whether the member has stepped aside
    public record Port(
            ClientPortLimits limits,
            CallClassifier classifier,
            PortMemory memory,
            ConnectionLimit connections,
            ReadThrottle.Pauses pauses,
            AtomicInteger sockets,
            AtomicBoolean isShedding) {
        public static Port of(CallClassifier classifier, ClientPortLimits limits, Ledger ledger) {
            return new Port(
                    limits,
                    classifier,
                    new PortMemory(ledger, new CompletableFuture<>()),
                    new ConnectionLimit(limits.connectionsMax()),
                    new ReadThrottle.Pauses(),
                    new AtomicInteger(),
                    new AtomicBoolean());
        }

        /// Changes the connection limit, and returns what new connections share with the open ones.
        public Port reload(ClientPortLimits changed) {
            connections.resize(changed.connectionsMax());
            return new Port(changed, classifier, memory, connections, pauses, sockets, isShedding);
        }
    }

    /// The address of a client of a Unix socket. The system gives all of them the same one, but
    /// limits per connection need an address that equals no other.
    private static final class UnixClient extends SocketAddress {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            return "unix";
        }
    }

    private final Channel channel;
    private final Port port;
    private final SocketAddress remote;
    private final ReadThrottle throttle;
    private final ConnectionLimit.Slot slot;
    private Payer owner;

    /// That of the latest request that was not the owner's, such as a renewal.
    private @Nullable Payer other;

    private final MemoryBudget allowance = MemoryBudget.exclusive(ClientPortLimits.ALLOWANCE_BYTES);
    private Reservation input;
    private boolean usesStore;

    /// Admits a new connection, which may displace another.
    public ClientConnection(Channel channel, Port port, boolean hasTls) {
        this.remote =
                channel.remoteAddress() instanceof InetSocketAddress socket
                        ? socket
                        : new UnixClient();
        Object address =
                remote instanceof InetSocketAddress socket
                        ? socket.getAddress()
                        : "unknown address";
        this.channel = channel;
        this.port = port;
        var unknown = new Classification(address, false, Reserve.NONE);
        this.owner = port.memory().ledger().newPayer(unknown);
        this.input = inputOf(unknown);
        var bytes = Ledger.connectionBytes(hasTls);
        port.memory().ledger().addConnectionBytes(bytes);
        channel.closeFuture()
                .addListener(_ -> {
                    input.end();
                    port.memory().ledger().addConnectionBytes(-bytes);
                });
        this.throttle = new ReadThrottle(port.pauses(), unknown);
        channel.pipeline().addFirst(throttle);
        if (port.isShedding().get()) {
            throttle.pauseFor(RECONNECT_NANOS);
        }
        this.slot = port.connections().admit(address, throttle::disconnect);
        channel.closeFuture().addListener(_ -> port.connections().release(slot));
    }

    /// The client's address, which no other open connection has.
    public SocketAddress address() {
        return remote;
    }

    /// Null without TLS.
    public @Nullable SSLSession tlsSession() {
        var tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? null : tls.engine().getSession();
    }

    /// Ends this side of the connection, while the client may still send. With TLS that includes
    /// `close_notify`, without which the client may suspect a truncation attack.
    public void shutDownOutput() {
        var tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            var _ = tls.closeOutbound();
        }
        if (channel instanceof DuplexChannel socket && socket.isActive()) {
            var _ = socket.shutdownOutput();
        }
    }

    public boolean isOpen() {
        return channel.isOpen();
    }

    public ScheduledExecutorService eventLoop() {
        return channel.eventLoop();
    }

    public PortMemory memory() {
        return port.memory();
    }

    public ReadThrottle throttle() {
        return throttle;
    }

    /// Whether a call must go to another member.
    public boolean sheds(String endpoint) {
        return port.isShedding().get() && port.classifier().needsStore(endpoint);
    }

    /// Who pays for a request whose headers have arrived.
    public Payer classify(String endpoint, CallerCredentials credentials) {
        if (!usesStore && port.classifier().needsStore(endpoint)) {
            usesStore = true;
            channel.attr(USES_STORE).set(true);
        }
        var call = port.classifier().classify(endpoint, credentials);
        if (call.isTrusted()) {
            port.connections().trust(slot, call.owner());
        }
        if (call.equals(owner.classification())) {
            return owner;
        }
        var payer =
                other != null && call.equals(other.classification())
                        ? other
                        : port.memory().ledger().newPayer(call);
        if (precedence(call) < precedence(owner.classification())) {
            other = payer;
            return payer;
        }
        other = owner;
        owner = payer;
        input.end();
        input = inputOf(call);
        throttle.setOwner(call, call.isTrusted());
        return payer;
    }

    private static int precedence(Classification call) {
        return (call.isTrusted() ? 2 : 0) + (call.reserve() == Reserve.NONE ? 1 : 0);
    }

    /// Sets the memory that HTTP/2 holds for no request. Returns false if that exceeds the budget.
    public boolean holdInput(long bytes) {
        return input.resize(bytes) || bytes <= ClientPortLimits.ALLOWANCE_BYTES;
    }

    /// It counts as a connection of its own, so that its calls cannot use up its share.
    private Reservation inputOf(Classification call) {
        return port.memory().ledger().newPayer(call).budget(Account.BUFFERS).reservation();
    }

    /// The memory that this connection has to itself. Thread-safe.
    public MemoryBudget allowance() {
        return allowance;
    }

    /// Reserves bytes in `budget` or, if that is exhausted, in the [#allowance]. So no other
    /// connection can keep it from a small request or response. Thread-safe.
    ///
    /// @return null if neither has them
    public @Nullable Reservation reserve(MemoryBudget budget, long bytes) {
        var shared = budget.reservation();
        if (shared.add(bytes)) {
            return shared;
        }
        var own = allowance.reservation();
        return own.add(bytes) ? own : null;
    }

    /// What a client may send on a new HTTP/2 stream before the member has found memory for more.
    public int streamWindowBytes() {
        return Math.clamp(waitingBytesMax() / 1_024, 16 << 10, 128 << 10);
    }

    /// How many calls an HTTP/2 client may have in progress, so that all of them can wait.
    public int callsMax() {
        return Math.clamp(waitingBytesMax() / streamWindowBytes(), CALLS_MIN, Short.MAX_VALUE);
    }

    /// See [Payer#hasAmpleMemory].
    public boolean hasAmpleMemory() {
        return owner.hasAmpleMemory();
    }

    /// Less than the share of a sole connection in [Account#INPUT].
    private long waitingBytesMax() {
        return port.memory().ledger().bytesMax() / 10;
    }

    public ClientPortLimits limits() {
        return port.limits();
    }

    /// The budget for HTTP requests that are not classified yet.
    public MemoryBudget unclassifiedRequests() {
        return owner.budget(Account.REQUESTS);
    }

    /// The memory of a port's clients, and the errors for when it is exhausted.
    ///
    /// @param exhaustion completes if the JVM runs out of memory despite the ledger
    public record PortMemory(Ledger ledger, CompletableFuture<Throwable> exhaustion) {
        /// Checks whether a failure was caused by an [OutOfMemoryError], after which other failures
        /// may have gone unnoticed.
        public void checkOutOfMemory(@Nullable Throwable failure) {
            for (var cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof OutOfMemoryError) {
                    exhaustion.complete(cause);
                }
            }
        }

        /// The message for a rejected request.
        public String requestsFull() {
            return ledger.exceededBy("the requests in progress") + ": retry later, or send less";
        }

        /// The message for a request that would not fit even if it were the only one.
        public String neverFits() {
            return ledger.exceededBy("the bytes of a single request")
                    + ": send less, or raise the heap";
        }

        /// The message for a connection that is closed, in the log.
        public String inputsFull() {
            return "closed a connection: "
                    + ledger.exceededBy("the incomplete and unread requests");
        }

        /// The message for a rejected stream.
        public String openCallsFull() {
            return ledger.exceededBy("the streams and lock waits") + ": use another member";
        }

        /// The message for a response that cannot be sent. The request was executed.
        public String responsesFull(long bytes) {
            return ledger.exceededBy("the unread responses")
                    + ". This one has %d bytes. If this was a write, it was applied."
                            .formatted(bytes)
                    + " Request less data, or use another member";
        }
    }
}
