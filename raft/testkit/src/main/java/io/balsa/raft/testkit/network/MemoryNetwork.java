package io.balsa.raft.testkit.network;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.spi.Transport;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A network for members in one process. Sending a message calls its receiver on the sender's
/// thread. Only messages that are too large, or whose connection was cut, are lost.
///
/// A receiver that responded immediately would be reentered. So a receiver must queue messages and
/// respond later. Nothing needs to be closed at the end.
public final class MemoryNetwork implements TransportNetwork {
    /// The default limit for the entries, commands or snapshot data in one message.
    public static final long MESSAGE_BYTES_MAX = 16 << 20;

    private static final String ADDRESSES = "memory:";

    private final Map<Place, MemoryLink> links = new ConcurrentHashMap<>();
    private final Map<MemberId, Transport.Receiver> receivers = new ConcurrentHashMap<>();
    private final Set<Route> cuts = ConcurrentHashMap.newKeySet();
    private final long messageBytesMax;

    private record Place(GroupId group, MemberId member) {}

    /// One direction between two members.
    private record Route(MemberId from, MemberId to) {}

    /// A network for messages of up to [#MESSAGE_BYTES_MAX].
    public MemoryNetwork() {
        this(MESSAGE_BYTES_MAX);
    }

    /// A network that drops messages larger than `messageBytesMax`, as measured by
    /// [PeerMessage#bytes].
    public MemoryNetwork(long messageBytesMax) {
        this.messageBytesMax = messageBytesMax;
    }

    /// Opens the transport of a member. It reaches all members of this network, also those opened
    /// later. To start a member again, close its old links and open another transport.
    @Override
    public PeerTransport open(MemberId member) {
        return new MemoryTransport(this, member);
    }

    /// The transport for a member or a host of this id: see [io.balsa.raft.HostBuilder#transport].
    /// Use a new one for each start.
    public Transport transport(MemberId member) {
        return new Transport() {
            @Override
            public void start(Receiver receiver) {
                receivers.put(member, receiver);
            }

            @Override
            public void send(MemberId to, Traffic traffic, byte[] message) {
                var receiver = receivers.get(to);
                if (receiver != null && !cuts.contains(new Route(member, to))) {
                    receiver.onMessage(member, message);
                }
            }

            @Override
            public void close() {
                receivers.remove(member);
            }
        };
    }

    /// Other clusters have their own networks.
    @Override
    public PeerTransport openInOtherCluster(MemberId member) {
        return new MemoryNetwork(messageBytesMax).open(member);
    }

    @Override
    public String address(MemberId from, MemberId member) {
        return address(member);
    }

    /// The address of a member. Members are found without it. But if another address of this
    /// network is given for a member, it is not found there.
    public static String address(MemberId member) {
        return ADDRESSES + member;
    }

    @Override
    public void cut(MemberId from, MemberId to) {
        cuts.add(new Route(from, to));
    }

    @Override
    public void heal(MemberId from, MemberId to) {
        cuts.remove(new Route(from, to));
    }

    void join(MemoryLink link) {
        if (links.putIfAbsent(new Place(link.group(), link.member()), link) != null) {
            throw new IllegalStateException(
                    "member %s has already joined group %d: close its link first"
                            .formatted(link.member(), link.group().value()));
        }
    }

    void leave(MemoryLink link) {
        links.remove(new Place(link.group(), link.member()), link);
    }

    /// Delivers a message, or returns false.
    ///
    /// @param address the address that the sender uses for `to`
    boolean deliver(MemoryLink from, MemberId to, String address, PeerMessage message) {
        var link = links.get(new Place(from.group(), to));
        if (link == null
                || cuts.contains(new Route(from.member(), to))
                || isElsewhere(to, address)
                || message.bytes() > messageBytesMax) {
            return false;
        }
        link.receive(from.member(), message);
        return true;
    }

    /// Another member is at this address, and does not accept messages for `member`.
    private static boolean isElsewhere(MemberId member, String address) {
        return address.startsWith(ADDRESSES) && !address.equals(address(member));
    }
}
