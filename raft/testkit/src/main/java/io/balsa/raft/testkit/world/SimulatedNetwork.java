package io.balsa.raft.testkit.world;

import static io.balsa.base.check.Check.check;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// The network between simulated members. It loses, duplicates, delays and reorders messages
/// according to its conditions, and delivers nothing across a cut. A link can have a delay and a
/// bandwidth of its own.
public final class SimulatedNetwork {
    /// Larger messages, as measured by [PeerMessage#bytes], are dropped.
    public static final int MESSAGE_BYTES_MAX = 16 << 20;

    private static final long REDIAL_NANOS_MIN = 20_000_000;
    private static final long REDIAL_NANOS_MAX = 2_000_000_000;

    /// A slow link drops what would have to wait longer for its turn.
    private static final long QUEUE_NANOS_MAX = 1_000_000_000;

    /// What a message takes on a link besides its payload.
    private static final int HEADER_BYTES = 64;

    private final SimulatedTime time;
    private final RandomGenerator random;
    private final Trace trace;
    private final Traffic traffic;
    private final Map<Place, SimulatedLink> links = new LinkedHashMap<>();
    private final Set<Route> cuts = new HashSet<>();
    private final Map<Route, Long> latestArrival = new HashMap<>();
    private final Map<Route, SlowLink> slowLinks = new HashMap<>();
    private NetworkConditions conditions;
    private long lastArrival;

    /// Is notified of every message when it is sent.
    @FunctionalInterface
    public interface Traffic {
        void onSent(MemberId from, MemberId to, PeerMessage message);
    }

    private record Place(GroupId group, MemberId member) {}

    /// One direction between two members.
    private record Route(MemberId from, MemberId to) {}

    /// Sends one message after the other.
    private static final class SlowLink {
        final long delayNanos;
        final long bytesPerSecond;
        long busyUntil;

        SlowLink(Duration delay, long bytesPerSecond) {
            this.delayNanos = delay.toNanos();
            this.bytesPerSecond = bytesPerSecond;
        }

        /// Queues a message, and returns when it reaches the other end.
        long send(long now, PeerMessage message) {
            var bytes = HEADER_BYTES + message.bytes();
            busyUntil = Math.max(now, busyUntil) + SECONDS.toNanos(bytes) / bytesPerSecond;
            return busyUntil + delayNanos;
        }
    }

    public SimulatedNetwork(
            SimulatedTime time,
            RandomGenerator random,
            Trace trace,
            NetworkConditions conditions,
            Traffic traffic) {
        this.time = time;
        this.random = random;
        this.trace = trace;
        this.conditions = conditions;
        this.traffic = traffic;
    }

    /// The transport of a member, until its process ends.
    public PeerTransport transport(MemberId member, SimulatedRuntime process) {
        return new SimulatedTransport(this, member, process);
    }

    public NetworkConditions conditions() {
        return conditions;
    }

    public void setConditions(NetworkConditions conditions) {
        this.conditions = conditions;
    }

    /// Runs the simulation until all messages that have been sent so far have arrived or are lost.
    public void drain() {
        time.runUntil(Math.max(time.now(), lastArrival));
    }

    /// Stops all messages in this direction.
    public void cut(MemberId from, MemberId to) {
        cuts.add(new Route(from, to));
    }

    /// Gives this direction a bandwidth, and a delay in addition to that of the network.
    public void slowDown(MemberId from, MemberId to, Duration delay, long bytesPerSecond) {
        slowLinks.put(new Route(from, to), new SlowLink(delay, bytesPerSecond));
    }

    /// Ends [#slowDown]. New messages may overtake those that are still on their way.
    public void speedUp(MemberId from, MemberId to) {
        slowLinks.remove(new Route(from, to));
        latestArrival.remove(new Route(from, to));
    }

    /// Heals all cuts.
    public void heal() {
        cuts.clear();
    }

    /// The process of `member` has ended on a machine that keeps running. The others lose their
    /// connections to it, and fail to reconnect until it is back.
    public void resetConnectionsOf(MemberId member) {
        for (var link : links.values()) {
            var place = new Place(link.group(), member);
            if (!link.member().equals(member)) {
                disconnect(link, member, () -> !isUp(links.get(place)));
            }
        }
    }

    /// `from` loses its connections to `to`, and fails to reconnect while that `lasts`, although
    /// `to` may be running. Messages still pass unless there is a cut, as if they had been delayed.
    public void refuse(MemberId from, MemberId to, BooleanSupplier lasts) {
        for (var link : links.values()) {
            if (link.member().equals(from)) {
                disconnect(link, to, lasts);
            }
        }
    }

    private void disconnect(SimulatedLink link, MemberId peer, BooleanSupplier lasts) {
        var resetAt = time.now() + conditions.delay().draw(random);
        time.at(resetAt, () -> link.reportUnreachable(peer));
        var redialledAt = resetAt + conditions.delay().draw(random);
        for (var backoff = REDIAL_NANOS_MIN; backoff < REDIAL_NANOS_MAX; backoff *= 2) {
            time.at(
                    redialledAt + backoff - REDIAL_NANOS_MIN,
                    () -> {
                        if (lasts.getAsBoolean()) {
                            link.reportDisconnected(peer);
                        }
                    });
        }
    }

    private static boolean isUp(@Nullable SimulatedLink link) {
        return link != null && link.isUp();
    }

    void join(SimulatedLink link) {
        var place = new Place(link.group(), link.member());
        var before = links.get(place);
        if (isUp(before)) {
            throw new IllegalStateException(
                    "member %s has already joined group %d: close its link first"
                            .formatted(link.member(), link.group().value()));
        }
        links.put(place, link);
    }

    void leave(SimulatedLink link) {
        links.remove(new Place(link.group(), link.member()), link);
    }

    void send(SimulatedLink from, MemberId to, PeerMessage message) {
        check(
                !(message.body() instanceof PeerMessage.Protocol protocol)
                        || protocol.hasMatchingEntries(),
                "a message leaves with the entries that it names");
        traffic.onSent(from.member(), to, message);
        var fingerprint = Fingerprint.mix(Fingerprint.of(message), from.member().value());
        trace.note(
                Fingerprint.mix(fingerprint, to.value()),
                () -> from.member() + " -> " + to + " " + message);
        var route = new Route(from.member(), to);
        var slow = slowLinks.get(route);
        if (cuts.contains(route)
                || (slow != null && slow.busyUntil - time.now() > QUEUE_NANOS_MAX)
                || message.bytes() > MESSAGE_BYTES_MAX
                || random.nextDouble() < conditions.loss()) {
            drop(from, to);
            return;
        }
        var sent = slow == null ? time.now() : slow.send(time.now(), message);
        carry(route, from, message, sent);
        if (random.nextDouble() < conditions.duplication()) {
            carry(route, from, message, sent);
        }
    }

    private void carry(Route route, SimulatedLink from, PeerMessage message, long sent) {
        var straggles = random.nextDouble() < conditions.straggling();
        var delay = straggles ? conditions.straggler() : conditions.delay();
        var arrival = sent + delay.draw(random);
        if (conditions.inOrder() && !straggles) {
            arrival = Math.max(arrival, latestArrival.getOrDefault(route, 0L));
            latestArrival.put(route, arrival);
        }
        lastArrival = Math.max(lastArrival, arrival);
        time.at(arrival, () -> arrive(route, from, message));
    }

    private void arrive(Route route, SimulatedLink from, PeerMessage message) {
        var link = links.get(new Place(from.group(), route.to));
        if (link == null || !link.isUp() || cuts.contains(route)) {
            drop(from, route.to);
        } else {
            link.receive(route.from, message);
        }
    }

    private void drop(SimulatedLink from, MemberId to) {
        if (random.nextDouble() < conditions.notice()) {
            time.after(conditions.delay().draw(random), () -> from.reportUnreachable(to));
        }
    }
}
