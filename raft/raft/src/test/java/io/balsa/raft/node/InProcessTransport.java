package io.balsa.raft.node;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Charter;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The network of members in one process. Sending a message calls the receiver on the sender's
/// lane.
///
/// These tests cannot use `MemoryNetwork` of the test kit, because that depends on this module.
/// This class also has the methods that only these tests need.
public final class InProcessTransport {
    private static final Logger log = LoggerFactory.getLogger(InProcessTransport.class);

    private static final PeerMessage.Label ANY_GROUP =
            new PeerMessage.Label(Charter.NO_IDENTITY, Charter.VERSION, 0);

    private final Map<Place, Way> ways = new ConcurrentHashMap<>();
    private final Map<MemberId, SortedMap<MemberId, String>> introduced = new ConcurrentHashMap<>();
    private final Set<MemberId> cut = ConcurrentHashMap.newKeySet();
    private volatile Consumer<PeerMessage> listener = _ -> {};
    private volatile Predicate<PeerMessage> isLost = _ -> false;
    private volatile Alteration alteration = (_, _, message) -> message;

    private record Place(GroupId group, MemberId member) {}

    /// From now on no message reaches or leaves this member.
    public void cut(MemberId member) {
        cut.add(member);
    }

    /// The addresses that `member` has learned from its log and passed to the transport.
    SortedMap<MemberId, String> introducedTo(MemberId member) {
        return introduced.getOrDefault(member, new TreeMap<>());
    }

    /// Cuts `member` off, and reports to the others that their connections to it are lost.
    void disconnect(MemberId member) {
        cut(member);
        ways.forEach((place, way) -> {
            if (!place.member().equals(member)) {
                way.receiver.onUnreachable(member);
                way.receiver.onDisconnected(member);
            }
        });
    }

    /// Delivers a message that no member has just sent.
    void deliver(MemberId from, MemberId to, PeerMessage message) {
        requireNonNull(ways.get(new Place(GroupId.FIRST, to)))
                .receiver
                .onMessage(from, new PeerMessage.Labelled(ANY_GROUP, message));
    }

    void reconnect(MemberId member) {
        cut.remove(member);
    }

    /// From now on `listener` gets every message on the sender's lane, before it is delivered or
    /// lost.
    public void listen(Consumer<PeerMessage> listener) {
        this.listener = listener;
    }

    /// From now on messages chosen by `isLost` are lost.
    void lose(Predicate<PeerMessage> isLost) {
        this.isLost = isLost;
    }

    /// Replaces a message by another one.
    interface Alteration {
        PeerMessage of(MemberId from, MemberId to, PeerMessage message);
    }

    /// From now on `alteration` changes messages before they arrive.
    void alter(Alteration alteration) {
        this.alteration = alteration;
    }

    public PeerTransport of(MemberId self) {
        return new PeerTransport() {
            private final Set<Way> joined = ConcurrentHashMap.newKeySet();

            @Override
            public Link join(GroupId group, Receiver receiver) {
                var place = new Place(group, self);
                var way = new Way(place, receiver);
                if (ways.putIfAbsent(place, way) != null) {
                    throw new IllegalStateException(place + " has joined already");
                }
                joined.add(way);
                return way;
            }

            @Override
            public void close() {
                joined.forEach(Way::close);
            }
        };
    }

    private final class Way implements PeerTransport.Link {
        private final Place place;
        private final PeerTransport.Receiver receiver;
        private final Set<MemberId> unreachable = ConcurrentHashMap.newKeySet();
        private volatile boolean isOpen = true;

        Way(Place place, PeerTransport.Receiver receiver) {
            this.place = place;
            this.receiver = receiver;
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            if (!isOpen) {
                return;
            }
            listener.accept(message.body());
            if (isLost.test(message.body())) {
                return;
            }
            var target = ways.get(new Place(place.group(), to));
            if (target != null && !cut.contains(place.member()) && !cut.contains(to)) {
                unreachable.remove(to);
                var body = alteration.of(place.member(), to, message.body());
                var altered = new PeerMessage.Labelled(PeerMessage.Label.of(message), body);
                target.guarded(() -> target.receiver.onMessage(place.member(), altered));
            } else if (unreachable.add(to)) {
                guarded(() -> receiver.onUnreachable(to));
            }
        }

        @SuppressWarnings("CatchingUnchecked")
        private void guarded(Runnable call) {
            try {
                if (isOpen) {
                    call.run();
                }
            } catch (RuntimeException e) {
                log.error("a message receiver failed", e);
            }
        }

        @Override
        public void members(SortedMap<MemberId, String> addresses) {
            introduced.put(place.member(), addresses);
        }

        @Override
        public void close() {
            isOpen = false;
            ways.remove(place, this);
        }
    }
}
