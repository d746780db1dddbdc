package io.balsa.raft.testkit.world;

import static io.balsa.raft.core.Check.check;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.GroupId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.Transport;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// The network between simulated members. It loses, duplicates, delays and reorders messages
/// according to its conditions, and delivers nothing across a cut.
public final class SimulatedNetwork {
    /// Larger messages, as measured by [PeerMessage#bytes], are dropped.
    public static final int MESSAGE_BYTES_MAX = 16 << 20;

    private static final long REDIAL_NANOS_MIN = 20_000_000;
    private static final long REDIAL_NANOS_MAX = 2_000_000_000;

    private final SimulatedTime time;
    private final RandomGenerator random;
    private final Trace trace;
    private final Traffic traffic;
    private final Map<Place, SimulatedLink> links = new LinkedHashMap<>();
    private final Set<Route> cuts = new HashSet<>();
    private final Map<Route, Long> latestArrival = new HashMap<>();
    private NetworkConditions conditions;

    /// Is notified of every message when it is sent.
    @FunctionalInterface
    public interface Traffic {
        void onSent(MemberId from, MemberId to, PeerMessage message);
    }

    private record Place(GroupId group, MemberId member) {}

    /// One direction between two members.
    private record Route(MemberId from, MemberId to) {}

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
    public Transport transport(MemberId member, SimulatedRuntime process) {
        return new SimulatedTransport(this, member, process);
    }

    public NetworkConditions conditions() {
        return conditions;
    }

    public void setConditions(NetworkConditions conditions) {
        this.conditions = conditions;
    }

    /// Stops all messages in this direction.
    public void cut(MemberId from, MemberId to) {
        cuts.add(new Route(from, to));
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

    /// `from` loses its connections to `to`, and fails to reconnect for `nanos`, although `to` may
    /// be running. Messages still pass unless there is a cut, as if they had been delayed.
    public void refuse(MemberId from, MemberId to, long nanos) {
        var until = time.now() + nanos;
        for (var link : links.values()) {
            if (link.member().equals(from)) {
                disconnect(link, to, () -> time.now() < until);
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
                !(message instanceof PeerMessage.Protocol protocol)
                        || protocol.hasMatchingEntries(),
                "a message leaves with the entries that it names");
        traffic.onSent(from.member(), to, message);
        var fingerprint = Fingerprint.mix(Fingerprint.of(message), from.member().value());
        trace.note(
                Fingerprint.mix(fingerprint, to.value()),
                () -> from.member() + " -> " + to + " " + message);
        var route = new Route(from.member(), to);
        if (cuts.contains(route)
                || message.bytes() > MESSAGE_BYTES_MAX
                || random.nextDouble() < conditions.loss()) {
            drop(from, to);
            return;
        }
        carry(route, from, message);
        if (random.nextDouble() < conditions.duplication()) {
            carry(route, from, message);
        }
    }

    private void carry(Route route, SimulatedLink from, PeerMessage message) {
        var straggles = random.nextDouble() < conditions.straggling();
        var delay = straggles ? conditions.straggler() : conditions.delay();
        var arrival = time.now() + delay.draw(random);
        if (conditions.inOrder() && !straggles) {
            arrival = Math.max(arrival, latestArrival.getOrDefault(route, 0L));
            latestArrival.put(route, arrival);
        }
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
