package io.balsa.raft.testkit.network;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/// Three members on loopback with transports over sockets, and a proxy for each direction between
/// two of them.
///
/// @param <T> the kind of transport
public final class LoopbackNetwork<T extends PeerTransport>
        implements TransportNetwork, AutoCloseable {
    private static final int MEMBERS = 3;

    /// Opens transports on free ports of loopback.
    public interface Opener<T> {
        /// Opens the transport of `member`.
        ///
        /// @param isOtherCluster whether it belongs to another cluster
        /// @param addresses the address of each member, including itself, as `host:port`
        T open(MemberId member, boolean isOtherCluster, Map<MemberId, String> addresses)
                throws IOException;
    }

    private record Route(MemberId from, MemberId to) {}

    private final Opener<T> opener;
    private final ToIntFunction<T> port;
    private final Map<Route, FaultProxy> routes = new HashMap<>();
    private final List<T> opened = new ArrayList<>();

    /// A network without members.
    ///
    /// @param port returns the port of a transport
    public LoopbackNetwork(Opener<T> opener, ToIntFunction<T> port) {
        this.opener = opener;
        this.port = port;
        for (int from = 1; from <= MEMBERS; from++) {
            for (int to = 1; to <= MEMBERS; to++) {
                routes.put(new Route(MemberId.of(from), MemberId.of(to)), new FaultProxy());
            }
        }
    }

    @Override
    public T open(MemberId member) {
        var transport = open(member, false, addresses(member));
        routes.forEach((route, proxy) -> {
            if (route.to().equals(member)) {
                proxy.forwardTo(port.applyAsInt(transport));
            }
        });
        return transport;
    }

    @Override
    public T openInOtherCluster(MemberId member) {
        return open(member, true, addresses(member));
    }

    private T open(MemberId member, boolean isOtherCluster, Map<MemberId, String> addresses) {
        try {
            return keep(opener.open(member, isOtherCluster, addresses));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Closes `transport`, which was opened elsewhere, together with the others.
    public T keep(T transport) {
        opened.add(transport);
        return transport;
    }

    /// The address of each member from the view of `from`, as `host:port`.
    public Map<MemberId, String> addresses(MemberId from) {
        var addresses = new HashMap<MemberId, String>();
        for (var route : routes.keySet()) {
            if (route.from().equals(from)) {
                addresses.put(route.to(), address(from, route.to()));
            }
        }
        return addresses;
    }

    @Override
    public String address(MemberId from, MemberId member) {
        return "127.0.0.1:" + proxy(from, member).port();
    }

    /// The proxy from one member to another.
    public FaultProxy proxy(MemberId from, MemberId to) {
        return requireNonNull(routes.get(new Route(from, to)));
    }

    @Override
    public void cut(MemberId from, MemberId to) {
        proxy(from, to).cut();
    }

    @Override
    public void heal(MemberId from, MemberId to) {
        proxy(from, to).heal();
    }

    @Override
    public void close() throws IOException {
        opened.forEach(PeerTransport::close);
        for (var proxy : routes.values()) {
            proxy.close();
        }
    }
}
