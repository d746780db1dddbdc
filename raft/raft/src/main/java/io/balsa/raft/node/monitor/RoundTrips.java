package io.balsa.raft.node.monitor;

import io.balsa.raft.RaftState.Slowness;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds peers with a starved CPU or a slow link, by the round trips of echo requests. Thread-safe.
///
/// A member cannot measure its own slowness, because it sends only while it runs. So each judges
/// the others, and tells them. A peer is slow if its mean round trip takes over half a heartbeat
/// interval, and four times the median of the other peers', for several election timeouts in a row.
public final class RoundTrips {
    private static final long NEVER = Long.MIN_VALUE;
    private static final int FACTOR_MIN = 4;

    /// One pause that is too short for an election spans at most two periods.
    private static final int SLOW_PERIODS_MIN = 3;

    /// Doubles with each relapse, because a peer may be slow only while it leads.
    private static final int FAST_PERIODS_MIN = 5;

    private static final int RELAPSES_MAX = 5;
    private static final int FORGOTTEN_AFTER_PERIODS = 600;

    private final MemberId self;
    private final Timing timing;
    private final PeerTransport.Link link;
    private final SortedMap<MemberId, Peer> peers = new TreeMap<>();
    private int requests;

    private static final class Peer {
        final long since;
        long totalNanos;
        int responses;

        /// The consecutive periods that contradict `slowness`.
        int periods;

        @Nullable Slowness slowness;
        boolean findsSelfSlow;
        int relapses;
        long slowAt = NEVER;

        Peer(long since) {
            this.since = since;
        }

        long meanNanos() {
            return responses == 0 ? 0 : totalNanos / responses;
        }
    }

    public RoundTrips(MemberId self, Timing timing, PeerTransport.Link link) {
        this.self = self;
        this.timing = timing;
        this.link = link;
    }

    /// No round trip up to this is slow, however fast the others are.
    public long harmlessNanos() {
        return timing.heartbeatNanos() / 2;
    }

    /// Sends a request to each of `members`, and forgets all others. Call it once per heartbeat
    /// interval.
    public synchronized void measure(Collection<MemberId> members, long now) {
        peers.keySet().retainAll(members);
        if (++requests >= timing.electionMinNanos() / timing.heartbeatNanos()) {
            requests = 0;
            endPeriod(now);
        }
        for (var member : members) {
            if (!member.equals(self)) {
                peers.computeIfAbsent(member, unused -> new Peer(now));
                link.send(member, new PeerMessage.Echo(now, false, false));
            }
        }
    }

    /// Whether any peer counts as slow.
    public synchronized boolean isAnySlow() {
        return peers.values().stream().anyMatch(peer -> peer.slowness != null);
    }

    /// Forgets all but the relapses, because nothing is measured for a while.
    public synchronized void pause() {
        for (var peer : peers.values()) {
            peer.slowness = null;
            peer.findsSelfSlow = false;
            peer.periods = 0;
        }
    }

    private void endPeriod(long now) {
        peers.values().forEach(peer -> judge(peer, now));
        for (var peer : peers.values()) {
            peer.findsSelfSlow &= peer.responses > 0;
            peer.totalNanos = 0;
            peer.responses = 0;
        }
    }

    private void judge(Peer peer, long now) {
        var others =
                peers.values().stream()
                        .filter(other -> !other.equals(peer) && other.responses > 0)
                        .mapToLong(Peer::meanNanos)
                        .sorted()
                        .toArray();
        var nanos = peer.meanNanos();
        var median = others.length == 0 ? nanos : others[(others.length - 1) / 2];
        var isSlow = nanos > Math.max(harmlessNanos(), FACTOR_MIN * median);
        peer.periods = isSlow == (peer.slowness != null) ? 0 : peer.periods + 1;
        var countsAsSlow = peer.slowness != null;
        if (isSlow && peer.periods >= SLOW_PERIODS_MIN) {
            var isRelapse =
                    peer.slowAt != NEVER
                            && now - peer.slowAt
                                    < FORGOTTEN_AFTER_PERIODS * timing.electionMinNanos();
            peer.relapses = isRelapse ? Math.min(peer.relapses + 1, RELAPSES_MAX) : 0;
            peer.slowAt = now;
            peer.periods = 0;
            countsAsSlow = true;
        } else if (!isSlow && peer.periods >= FAST_PERIODS_MIN << peer.relapses) {
            peer.periods = 0;
            countsAsSlow = false;
        }
        peer.slowness = countsAsSlow ? new Slowness(nanos, median) : null;
    }

    public synchronized void receive(MemberId from, PeerMessage.Echo echo, long now) {
        var peer = peers.get(from);
        if (!echo.isResponse()) {
            link.send(from, new PeerMessage.Echo(echo.sentAt(), true, slowness(from) != null));
        } else if (peer != null && peer.since <= echo.sentAt() && echo.sentAt() <= now) {
            peer.totalNanos += now - echo.sentAt();
            peer.responses++;
            peer.findsSelfSlow = echo.isReceiverSlow();
        }
    }

    /// Null unless `member` is slow.
    public synchronized @Nullable Slowness slowness(MemberId member) {
        var peer = peers.get(member);
        return peer == null ? null : peer.slowness;
    }

    /// The peers that find this member slow, and are not slow themselves.
    public synchronized SortedSet<MemberId> fasterPeers() {
        var faster = new TreeSet<>(peers.keySet());
        peers.forEach((member, peer) -> {
            if (!peer.findsSelfSlow || peer.slowness != null) {
                faster.remove(member);
            }
        });
        return faster;
    }
}
