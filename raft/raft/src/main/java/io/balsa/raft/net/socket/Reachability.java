package io.balsa.raft.net.socket;

import io.balsa.base.text.PrintableText;
import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Tracks whether a member is reachable. It logs once when the member becomes unreachable, and once
/// when it is back and stays connected. A change in the cause of an outage is logged too,
/// rate-limited. Runs on the event loop only.
///
/// Some outages are normal, and cause no warning: those of a member that was removed and, for half
/// a minute, those of a member that has not started yet or has announced its shutdown.
final class Reachability {
    /// A host name has 253 characters at most (RFC 1035 §2.3.4), and a port follows.
    private static final int ADDRESS_CHARACTERS_MAX = 260;

    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final MemberId member;
    private final PossibleAddresses addresses;
    private final EventLoop loop;
    private final long steadyNanos;
    private final Receivers receivers;
    private final RateLimitedLog rateLimitedLog;
    private final Logger log;
    private final Set<TrafficKind> connected = EnumSet.noneOf(TrafficKind.class);
    private final Set<TrafficKind> broken = EnumSet.noneOf(TrafficKind.class);
    private @Nullable String loggedReason;

    /// Any thread may read it.
    private volatile @Nullable PeerAddress clientAddress;

    private volatile boolean isRemoved;

    private volatile String failure = "";

    private long changes;
    private long graceEndsAt;
    private boolean isAwaited;

    Reachability(
            MemberId member,
            PossibleAddresses addresses,
            SocketSettings sockets,
            Receivers receivers,
            RateLimitedLog rateLimitedLog) {
        this.member = member;
        this.addresses = addresses;
        this.loop = sockets.eventLoop().loop();
        this.steadyNanos = sockets.timing().backoffMaxNanos();
        this.receivers = receivers;
        this.rateLimitedLog = rateLimitedLog;
        this.log = rateLimitedLog.log();
        this.graceEndsAt = rateLimitedLog.nanoTime() + GRACE_NANOS;
    }

    /// Sets whether it was removed. Can be called on any thread.
    void setRemoved(boolean isRemoved) {
        this.isRemoved = isRemoved;
    }

    /// Records the member's client address. It is accepted only on an outbound connection to its
    /// known address; otherwise a non-member could redirect clients.
    void onHello(Hello response) {
        onClientAddress(response.getClientAddress());
    }

    void onClientAddress(String advertised) {
        if (advertised.isEmpty() || advertised.length() > ADDRESS_CHARACTERS_MAX) {
            return;
        }
        try {
            clientAddress = PeerAddress.parse(advertised);
        } catch (IllegalArgumentException e) {
            log.debug("member {} advertised an invalid client address", member);
        }
    }

    /// The member's client address, if it advertised one.
    @Nullable PeerAddress clientAddress() {
        return clientAddress;
    }

    void onConnected(TrafficKind traffic) {
        changes++;
        connected.add(traffic);
        failure = "";
        broken.remove(traffic);
        if (connected.size() == TrafficKind.values().length) {
            graceEndsAt = rateLimitedLog.nanoTime();
            var seen = changes;
            var unused = loop.schedule(() -> onSteady(seen), steadyNanos, TimeUnit.NANOSECONDS);
        }
    }

    /// A flapping connection is one incident.
    private void onSteady(long seen) {
        if (seen != changes) {
            return;
        }
        if (loggedReason != null) {
            log.info("member {} at {} is reachable again", member, addresses);
        } else if (isAwaited) {
            log.info("member {} at {} is up", member, addresses);
        }
        loggedReason = null;
        isAwaited = false;
    }

    void onBroken(TrafficKind traffic, Disconnect disconnect) {
        changes++;
        var wasConnected = connected.remove(traffic);
        if (wasConnected && disconnect.kind() == Disconnect.Kind.UNAVAILABLE) {
            graceEndsAt = rateLimitedLog.nanoTime() + GRACE_NANOS;
        }
        failure = isConnected() ? "" : PrintableText.of(disconnect.reason());
        report(disconnect);
        if (broken.add(traffic)) {
            receivers.notifyUnreachable(member);
        }
    }

    /// An attempt to connect has failed. One broken connection says little about the member.
    void onConnectFailed() {
        if (!isConnected()) {
            receivers.notifyDisconnected(member);
        }
    }

    /// Whether any connection to the member is open.
    boolean isConnected() {
        return !connected.isEmpty();
    }

    /// Why no connection to the member is open; empty if one is, or none has failed. Can be called
    /// on any thread.
    String failure() {
        return failure;
    }

    boolean isBroken() {
        return !broken.isEmpty();
    }

    private void report(Disconnect disconnect) {
        var reason = PrintableText.of(disconnect.reason());
        var subject = "unreachable " + member;
        if (isRemoved) {
            log.debug("former member {} at {} is unreachable: {}", member, addresses, reason);
        } else if (loggedReason == null && isExpected(disconnect)) {
            if (!isAwaited) {
                isAwaited = true;
                log.info("waiting for member {} at {}: {}", member, addresses, reason);
            }
        } else if (loggedReason == null) {
            log.warn("member {} at {} is unreachable: {}", member, addresses, reason);
            rateLimitedLog.suppress(subject);
            loggedReason = reason;
        } else if (!reason.equals(loggedReason)
                && rateLimitedLog.warn(
                        subject,
                        "member %s at %s is still unreachable: %s"
                                .formatted(member, addresses, reason))) {
            loggedReason = reason;
        } else {
            log.debug("member {} at {} is still unreachable: {}", member, addresses, reason);
        }
    }

    private boolean isExpected(Disconnect disconnect) {
        return disconnect.kind() != Disconnect.Kind.REJECTION
                && rateLimitedLog.nanoTime() - graceEndsAt < 0;
    }

    /// A message was dropped because the queue is full, for the first time since it was empty.
    void onOverflow() {
        rateLimitedLog.warn(
                "overflow " + member,
                "the send queue for member %s at %s is full; some messages were dropped"
                        .formatted(member, addresses));
        receivers.notifyUnreachable(member);
    }

    /// A message is too large to be sent. Receivers are notified only as often as it is logged;
    /// otherwise a sender that retries immediately would loop forever.
    void onOversize(long bytes, int bytesMax) {
        var isLogged =
                rateLimitedLog.warn(
                        "oversize " + member,
                        ("dropped a message of %d bytes to member %s, because the limit is"
                                        + " %d: raise frameBytesMax on all members")
                                .formatted(bytes, member, bytesMax));
        if (isLogged) {
            receivers.notifyUnreachable(member);
        }
    }
}
