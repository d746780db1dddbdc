package io.balsa.raft.host;

import io.balsa.raft.RaftHost;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.monitor.RoundTrips;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The other hosts: their addresses, and which of them are live. A host is live while its pings
/// arrive. It is down after a minimum election timeout without one, or as soon as the transport
/// cannot connect to it. Thread-safe.
///
/// Silence is counted in this host's own pings rather than in time, so a host that was paused does
/// not conclude that all others have failed.
final class Peers {
    /// The maximum number of hosts that are learned from pings and memberships.
    private static final int HOSTS_MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    private final MemberId self;
    private final PeerTransport.Link link;
    private final long missedPingsMax;
    private final Runnable onChange;
    private final RoundTrips roundTrips;
    private final SortedMap<MemberId, String> addresses;
    private final SortedMap<MemberId, LiveHost> live = new TreeMap<>();
    private long pingsSent;
    private long lastSession = Liveness.DOWN;
    private volatile Sessions sessions;

    /// @param firstHeard the number of pings that this host had sent when the session began
    /// @param lastHeard the same when `ping` arrived
    private record LiveHost(long session, Ping ping, long firstHeard, long lastHeard) {}

    private record Sessions(Map<MemberId, Long> byHost) implements Liveness {
        @Override
        public long session(MemberId member) {
            return byHost.getOrDefault(ReplicaIds.hostOf(member), DOWN);
        }
    }

    /// @param onChange called after the liveness has changed; must not block
    Peers(HostSetup<?> setup, PeerTransport.Link link, Runnable onChange) {
        self = setup.id();
        this.link = link;
        this.onChange = onChange;
        var timing = setup.groups().timing();
        missedPingsMax = Math.ceilDiv(timing.electionMinNanos(), timing.heartbeatNanos());
        roundTrips = new RoundTrips(self, timing, link);
        addresses = new TreeMap<>(setup.hosts());
        sessions = currentSessions();
        link.members(new TreeMap<>(addresses));
    }

    // ---- Addresses ----

    synchronized void add(MemberId host, String address) {
        if (!address.equals(addresses.put(host, address))) {
            link.members(new TreeMap<>(addresses));
        }
    }

    synchronized void remove(MemberId host) {
        if (!host.equals(self) && addresses.remove(host) != null) {
            link.members(new TreeMap<>(addresses));
        }
    }

    /// Adds the host of `member`, unless its address is known.
    synchronized void learn(MemberId member, String address) {
        var host = ReplicaIds.hostOf(member);
        if (!addresses.containsKey(host) && addresses.size() < HOSTS_MAX) {
            add(host, address);
        }
    }

    /// @throws IllegalArgumentException if the host is unknown
    synchronized String addressOf(MemberId host) {
        var address = addresses.get(host);
        if (address == null) {
            throw new IllegalArgumentException(
                    "the address of host %s is unknown: list it among the hosts, or call addHost"
                            .formatted(host));
        }
        return address;
    }

    // ---- Liveness ----

    Liveness liveness() {
        return sessions;
    }

    RoundTrips roundTrips() {
        return roundTrips;
    }

    SortedSet<MemberId> liveHosts() {
        return new TreeSet<>(sessions.byHost().keySet());
    }

    /// The latest ping of each host that has been live for two election timeouts.
    synchronized SortedMap<MemberId, Ping> stableHosts() {
        var stable = new TreeMap<MemberId, Ping>();
        live.forEach((host, known) -> {
            if (pingsSent - known.firstHeard() >= 2 * missedPingsMax) {
                stable.put(host, known.ping());
            }
        });
        return stable;
    }

    /// Sends `ping` to all hosts, and gives up on those that have been silent for too long.
    synchronized void ping(Ping ping) {
        pingsSent++;
        var message = ping.encode();
        for (var host : addresses.keySet()) {
            if (!host.equals(self)) {
                link.send(host, message);
            }
        }
        new TreeMap<>(live)
                .forEach((host, known) -> {
                    if (pingsSent - known.lastHeard() > missedPingsMax) {
                        markDown(host, "it has been silent for an election timeout");
                    }
                });
    }

    synchronized void onPing(MemberId host, Ping ping) {
        learn(host, ping.address());
        if (!addresses.containsKey(host)) {
            return;
        }
        var known = live.get(host);
        if (known != null && known.ping().incarnation() == ping.incarnation()) {
            live.put(host, new LiveHost(known.session(), ping, known.firstHeard(), pingsSent));
            return;
        }
        live.put(host, new LiveHost(++lastSession, ping, pingsSent, pingsSent));
        LOG.info("host {}: host {} {}", self, host, known == null ? "is live" : "has restarted");
        publish();
    }

    synchronized void markDown(MemberId host, String reason) {
        if (live.remove(host) != null) {
            LOG.warn("host {}: host {} is down: {}", self, host, reason);
            publish();
        }
    }

    private void publish() {
        sessions = currentSessions();
        onChange.run();
    }

    private Sessions currentSessions() {
        var byHost = new HashMap<MemberId, Long>();
        live.forEach((host, known) -> byHost.put(host, known.session()));
        byHost.put(self, Long.MAX_VALUE);
        return new Sessions(byHost);
    }
}
