package io.balsa.raft.net.socket;

import static io.balsa.base.check.Check.check;

import com.google.protobuf.ByteString;

import io.balsa.base.LaneRuntime;
import io.balsa.base.net.SocketFamily;
import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.message.OutboundMessage;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.SocketSettings.PeerTls;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.peer.PeerPort;
import io.balsa.raft.peer.TransportStatistics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/// The peer transport over sockets, with or without mutual TLS.
///
/// It listens for other members, and connects to each one whose address it knows, retrying until it
/// is closed. All groups of a process share one transport.
public final class SocketTransport implements PeerTransport, PeerPort {
    private static final Logger log = LoggerFactory.getLogger(SocketTransport.class);

    private final Identity identity;
    private final SocketEventLoop eventLoop;
    private final Counters counters = new Counters();
    private final Receivers receivers = new Receivers();
    private final MemberRoutes routes;
    private final InboundConnections inboundConnections;
    private final List<TransportProtocol.Acceptor> acceptors = new ArrayList<>();
    private final int port;
    private final int commandBytesMax;
    private final AtomicReference<String> advertised = new AtomicReference<>("");
    private final AtomicReference<String> logged = new AtomicReference<>("");
    private final AtomicReference<String> clientAddress = new AtomicReference<>("");
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private SocketTransport(
            TransportProtocol protocol,
            Identity identity,
            List<PeerListener> listeners,
            SocketSettings sockets,
            TransportOptions options)
            throws IOException {
        this.identity = identity;
        this.commandBytesMax = options.limits().commandBytesMax();
        this.eventLoop = sockets.eventLoop();
        var rateLimitedLog = new RateLimitedLog(log, System::nanoTime);
        var handshake =
                new Handshake(
                        identity,
                        advertised::get,
                        logged::get,
                        clientAddress::get,
                        options.secret());
        var context =
                new ConnectionContext(
                        handshake,
                        protocol,
                        settingsOf(listeners.getFirst(), sockets),
                        counters,
                        new FlushScheduler(eventLoop.loop()),
                        options.listenersAt(),
                        new PlaintextPeers());
        this.routes = new MemberRoutes(context, receivers, rateLimitedLog);
        this.inboundConnections =
                new InboundConnections(context, receivers, routes, rateLimitedLog);
        for (var listener : listeners) {
            acceptors.add(listen(protocol, listener, sockets));
        }
        var first = listeners.getFirst();
        this.port = first.isUnix() ? first.address().port() : acceptors.getFirst().port();
        var host = first.address().host();
        if (first.isUnix() || !new InetSocketAddress(host, 0).getAddress().isAnyLocalAddress()) {
            advertise(new PeerAddress(host, port));
        }
    }

    /// Opens a transport that listens on `listen` and connects to `others`. An entry for the member
    /// itself is ignored.
    ///
    /// @param protocol carries the frames
    /// @throws IOException if it cannot listen there; the message says what to do
    public static SocketTransport open(
            TransportProtocol protocol,
            Identity identity,
            PeerAddress listen,
            Map<MemberId, PeerAddress> others,
            TransportOptions options)
            throws IOException {
        var listener = new PeerListener(listen, false, options.credentials() != null);
        return open(protocol, identity, List.of(listener), others, options);
    }

    /// Opens a transport that listens on several sockets.
    ///
    /// @param listeners at least one. The first also decides how this member connects to others:
    ///   with or without TLS, and through TCP or Unix sockets
    /// @throws IOException if it cannot listen on one; the message says what to do
    public static SocketTransport open(
            TransportProtocol protocol,
            Identity identity,
            List<PeerListener> listeners,
            Map<MemberId, PeerAddress> others,
            TransportOptions options)
            throws IOException {
        if (options.credentials() == null && listeners.stream().anyMatch(PeerListener::isTls)) {
            throw new IllegalArgumentException("a listener with TLS needs credentials");
        }
        var eventLoop = SocketEventLoop.open("raft-" + protocol.name());
        var tls = PeerTls.of(options.credentials(), protocol.applicationProtocols());
        var sockets =
                new SocketSettings(
                        eventLoop, SocketFamily.TCP, options.limits(), options.timing(), tls);
        var transport = new SocketTransport(protocol, identity, listeners, sockets, options);
        transport.updateAddresses(others);
        return transport;
    }

    private static SocketSettings settingsOf(PeerListener listener, SocketSettings defaults) {
        return new SocketSettings(
                defaults.eventLoop(),
                listener.isUnix() ? SocketFamily.UNIX : SocketFamily.TCP,
                defaults.limits(),
                defaults.timing(),
                listener.isTls() ? defaults.tls() : null);
    }

    private TransportProtocol.Acceptor listen(
            TransportProtocol protocol, PeerListener listener, SocketSettings defaults)
            throws IOException {
        var listen = listener.address();
        try {
            var address =
                    listener.isUnix()
                            ? InetSocketAddress.createUnresolved(listen.host(), listen.port())
                            : new InetSocketAddress(listen.host(), listen.port());
            return protocol.listen(address, settingsOf(listener, defaults), inboundConnections);
        } catch (IOException e) {
            acceptors.forEach(TransportProtocol.Acceptor::close);
            eventLoop.close();
            throw cannotListen(listen, e);
        }
    }

    private static IOException cannotListen(PeerAddress listen, IOException cause) {
        var why = cause.getCause() == null ? cause.getMessage() : cause.getCause().getMessage();
        return new IOException(
                ("cannot listen for peers on %s: %s. Stop the process that uses"
                                + " this port, or give this member another local peer address.")
                        .formatted(listen, why),
                cause);
    }

    @Override
    public int port() {
        return port;
    }

    /// Replaces the configured addresses of the other members. Addresses in the groups' logs
    /// ([Link#members]) take precedence; these are the fallback if a member is unreachable there.
    /// Connections to unchanged addresses stay open.
    public void updateAddresses(Map<MemberId, PeerAddress> others) {
        routes.learn(book -> book.configure(others));
    }

    @Override
    public void advertise(PeerAddress address) {
        advertised.set(address.toString());
    }

    @Override
    public void advertiseToClients(PeerAddress address) {
        clientAddress.set(address.toString());
    }

    @Override
    public Optional<PeerAddress> clientAddress(MemberId member) {
        return Optional.ofNullable(routes.clientAddress(member));
    }

    @Override
    public void serve(Handler handler) {
        inboundConnections.serveWith((request, caller) ->
                handler.serve(request.asReadOnlyByteBuffer(), caller)
                        .thenApply(ByteString::copyFrom));
    }

    @Override
    public int commandBytesMax() {
        return commandBytesMax;
    }

    /// A runtime for members of this transport. Their event loops run on the transport's thread, so
    /// that a message is handled and responded to without waking another thread. Everything else
    /// runs on `others`. docs/design/consensus.md explains why.
    public LaneRuntime runtime(LaneRuntime others) {
        return new TransportRuntime(eventLoop.loop(), others);
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        var failure = new CompletableFuture<Throwable>();
        var unused =
                eventLoop
                        .end()
                        .thenAccept(ignored -> {
                            if (!isClosed.get()) {
                                failure.complete(
                                        new IllegalStateException(
                                                "the peer port's I/O thread has terminated"));
                            }
                        });
        return failure;
    }

    @Override
    public void separateFrom(Set<MemberId> members) {
        receivers.separateFrom(members);
    }

    @Override
    public TransportStatistics statistics() {
        return counters.statistics();
    }

    @Override
    public Link join(GroupId group, Receiver receiver) {
        receivers.join(group, receiver);
        routes.learn(book -> book.join(group));
        routes.notifyOutages(group);
        return new GroupLink(group, receiver);
    }

    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        routes.close();
        inboundConnections.close();
        acceptors.forEach(TransportProtocol.Acceptor::close);
        eventLoop.close();
    }

    @Override
    public String toString() {
        return "transport of %s at port %d".formatted(identity, port());
    }

    private final class GroupLink implements Link {
        private final GroupId group;
        private final Receiver receiver;
        private final AtomicBoolean isOpen = new AtomicBoolean(true);

        GroupLink(GroupId group, Receiver receiver) {
            this.group = group;
            this.receiver = receiver;
        }

        @Override
        public void members(SortedMap<MemberId, String> addresses) {
            if (isOpen.get()) {
                var own = addresses.getOrDefault(identity.member(), "");
                logged.set(Handshake.isAddress(own) ? own : "");
                routes.learn(book -> book.setMembership(group, addresses));
            }
        }

        @Override
        public void removed(Set<MemberId> members) {
            if (isOpen.get()) {
                routes.learn(book -> book.setRemoved(group, members));
            }
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            check(!to.equals(identity.member()), "a member sends nothing to itself");
            if (isOpen.get() && !receivers.isSeparatedFrom(to)) {
                routes.send(to, OutboundMessage.of(group, message));
            }
        }

        @Override
        public String failure(MemberId member) {
            return routes.failure(member);
        }

        @Override
        public void close() {
            if (isOpen.compareAndSet(true, false)) {
                routes.leave(group);
                receivers.leave(group, receiver);
            }
        }
    }
}
