package io.balsa.raft.net.socket;

import static java.util.Objects.requireNonNull;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.message.OutboundMessage;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.socket.AddressBook.Advertised;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.peer.PeerAddress;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The senders to other members, one for each kind of traffic.
final class MemberRoutes {
    /// The senders to one member.
    private static final class Route {
        final PossibleAddresses addresses;
        final Reachability reachability;
        final Map<TrafficKind, TrafficSender> senders = new EnumMap<>(TrafficKind.class);

        Route(
                MemberId member,
                PossibleAddresses addresses,
                ConnectionContext context,
                Reachability reached) {
            this.addresses = addresses;
            this.reachability = reached;
            for (var traffic : TrafficKind.values()) {
                senders.put(
                        traffic, new TrafficSender(member, addresses, traffic, context, reached));
            }
        }

        TrafficSender sender(TrafficKind traffic) {
            return requireNonNull(senders.get(traffic));
        }

        void each(Consumer<TrafficSender> action) {
            senders.values().forEach(action);
        }
    }

    /// At most this many members without an address are reported; more ids are probably forged.
    private static final int UNKNOWN_MAX = 64;

    private final MemberId self;
    private final ConnectionContext context;
    private final Receivers receivers;
    private final RateLimitedLog rateLimitedLog;
    private final AddressBook book;
    private final Set<MemberId> unknown = ConcurrentHashMap.newKeySet();

    /// Replaced as a whole, so that it can be read without a lock.
    private volatile Map<MemberId, Route> routes = Map.of();

    private boolean isClosed;

    MemberRoutes(ConnectionContext context, Receivers receivers, RateLimitedLog rateLimitedLog) {
        this.self = context.handshake().self().member();
        this.context = context;
        this.receivers = receivers;
        this.rateLimitedLog = rateLimitedLog;
        this.book = new AddressBook(self, rateLimitedLog);
    }

    void send(MemberId to, OutboundMessage message) {
        var route = routes.get(to);
        if (route != null) {
            route.sender(TrafficKind.of(message.message())).send(message);
        } else {
            context.counters().of(to).messagesDropped.increment();
            if (unknown.size() < UNKNOWN_MAX && unknown.add(to)) {
                onUnknown(to);
            }
        }
    }

    private void onUnknown(MemberId member) {
        context.execute(() -> {
            receivers.notifyUnreachable(member);
            var delayNanos = context.timing().backoffMaxNanos();
            var unused =
                    context.loop()
                            .schedule(
                                    () -> warnIfUnknown(member), delayNanos, TimeUnit.NANOSECONDS);
        });
    }

    /// The first message for a new member comes just before its address, and a removed member's
    /// address may have passed to its successor.
    private synchronized void warnIfUnknown(MemberId member) {
        if (unknown.contains(member) && !book.isRemoved(member)) {
            rateLimitedLog.warn(
                    "unknown members",
                    "dropping messages for member %s, whose address is not known"
                            .formatted(member));
        }
    }

    /// Reports ongoing outages to a group that has just joined.
    void notifyOutages(GroupId group) {
        context.execute(() ->
                routes.forEach((member, route) -> {
                    if (route.reachability.isBroken()) {
                        receivers.notifyUnreachable(member, group);
                    }
                }));
    }

    /// Addresses have changed. Connections to unchanged addresses stay.
    synchronized void learn(Consumer<AddressBook> change) {
        if (!isClosed) {
            change.accept(book);
            update(book.addresses());
        }
    }

    /// The routes stay as they are when the last group leaves. Without a log, the address book
    /// would take former members for current ones.
    synchronized void leave(GroupId group) {
        book.leave(group);
        if (!isClosed && book.hasGroups()) {
            update(book.addresses());
        }
    }

    /// Records the addresses in the `Hello` of `member`, which the handshake has validated. Called
    /// on the event loop.
    synchronized void onAdvertised(MemberId member, String own, String logged) {
        if (!isClosed && book.onAdvertised(member, new Advertised(parse(own), parse(logged)))) {
            update(book.addresses());
        }
    }

    private static @Nullable PeerAddress parse(String address) {
        return address.isEmpty() ? null : PeerAddress.parse(address);
    }

    /// Whether `member` is in a log or the configuration, or all peers are authenticated anyway.
    synchronized boolean isKnown(MemberId member) {
        var tls = context.sockets().tls();
        return context.handshake().secret() != null
                || (tls != null && tls.verification().isMutual())
                || book.names(member);
    }

    /// The hosts of the members in a log or the configuration.
    synchronized List<String> hosts() {
        return book.hosts();
    }

    synchronized void close() {
        isClosed = true;
        update(Map.of());
    }

    private void update(Map<MemberId, PossibleAddresses> addresses) {
        var peers = new TreeSet<>(addresses.keySet());
        peers.remove(self);
        context.counters().setPeers(peers);
        var before = routes;
        var after = new TreeMap<MemberId, Route>();
        addresses.forEach((member, possible) -> {
            if (!member.equals(self)) {
                var known = before.get(member);
                var stays = known != null && known.addresses.equals(possible);
                after.put(member, stays ? known : open(member, possible));
            }
        });
        after.forEach((member, route) -> route.reachability.setRemoved(book.isRemoved(member)));
        routes = after;
        unknown.clear();
        before.forEach((member, route) -> {
            if (after.get(member) != route) {
                context.execute(() -> route.each(TrafficSender::close));
            }
        });
    }

    private Route open(MemberId member, PossibleAddresses addresses) {
        var reachability =
                new Reachability(member, addresses, context.sockets(), receivers, rateLimitedLog);
        var route = new Route(member, addresses, context, reachability);
        route.each(TrafficSender::open);
        return route;
    }

    /// The client address that `member` advertised; null if none.
    @Nullable PeerAddress clientAddress(MemberId member) {
        var route = routes.get(member);
        return route == null ? null : route.reachability.clientAddress();
    }

    /// See [Reachability#failure].
    String failure(MemberId member) {
        var route = routes.get(member);
        return route == null ? "" : route.reachability.failure();
    }

    /// Skips the backoff, and reconnects to `member` now. Called on the event loop.
    void reconnectNow(MemberId member) {
        var route = routes.get(member);
        if (route != null) {
            route.each(TrafficSender::reconnectNow);
        }
    }
}
