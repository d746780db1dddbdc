package io.balsa.raft.net.socket;

import io.balsa.base.net.SocketFamily;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// Chooses where to dial another process, for the connections of members and for the requests of
/// processes that are not members yet.
///
/// It goes through every IP address of every name in *rounds*. A round begins with the address that
/// last worked, and resolves each name again. A name is followed by its other listeners
/// ([TransportOptions#listenersAt]). Runs on the event loop only; names are resolved on other
/// threads.
final class Dialer {
    private final PossibleAddresses names;
    private final Function<PeerAddress, List<PeerListener>> listenersAt;
    private final SocketSettings sockets;
    private final Function<String, List<InetAddress>> resolver;
    private final Executor loop;

    private final Queue<PeerListener> untriedNames = new ArrayDeque<>();
    private final Queue<InetSocketAddress> untriedAddresses = new ArrayDeque<>();
    private @Nullable PeerListener name;
    private @Nullable InetSocketAddress address;
    private @Nullable PeerListener workingName;
    private @Nullable InetSocketAddress workingAddress;

    /// @param resolver the IP addresses of a host, if any. It may block
    Dialer(
            PossibleAddresses names,
            Function<PeerAddress, List<PeerListener>> listenersAt,
            SocketSettings sockets,
            Function<String, List<InetAddress>> resolver,
            Executor loop) {
        this.names = names;
        this.listenersAt = listenersAt;
        this.sockets = sockets;
        this.resolver = resolver;
        this.loop = loop;
    }

    /// Passes the next address to `dial`, or calls `onFailure` if the next name has none. Begins a
    /// round if there is none.
    void next(BiConsumer<InetSocketAddress, SocketSettings> dial, Consumer<Disconnect> onFailure) {
        if (!untriedAddresses.isEmpty()) {
            address = untriedAddresses.remove();
            dial.accept(address, dropsTls() ? sockets.withoutTls() : sockets);
            return;
        }
        if (untriedNames.isEmpty()) {
            untriedNames.addAll(beginningWith(workingName, listeners()));
        }
        name = untriedNames.remove();
        var next = name.address();
        Thread.startVirtualThread(() -> {
            var found = resolve(next);
            loop.execute(() -> {
                if (found.isEmpty()) {
                    onFailure.accept(
                            Disconnect.network("cannot resolve the host name " + next.host()));
                } else {
                    untriedAddresses.addAll(beginningWith(workingAddress, found));
                    next(dial, onFailure);
                }
            });
        });
    }

    private List<PeerListener> listeners() {
        var isUnix = sockets.family() == SocketFamily.UNIX;
        var hasTls = sockets.tls() != null;
        var all = new LinkedHashSet<PeerListener>();
        for (var each : names.inOrder()) {
            all.add(new PeerListener(each, isUnix, hasTls));
            for (var other : listenersAt.apply(each)) {
                if (other.isUnix() == isUnix) {
                    all.add(new PeerListener(other.address(), isUnix, hasTls && other.isTls()));
                }
            }
        }
        return List.copyOf(all);
    }

    /// Whether this member has TLS, and the last address was dialled without it.
    boolean dropsTls() {
        return sockets.tls() != null && name != null && !name.isTls();
    }

    /// Whether the last address would be dialled again in the same way.
    boolean isStillListed() {
        return listeners().contains(name);
    }

    private List<InetSocketAddress> resolve(PeerAddress peer) {
        if (sockets.family() == SocketFamily.UNIX) {
            return List.of(InetSocketAddress.createUnresolved(peer.host(), peer.port()));
        }
        return resolver.apply(peer.host()).stream()
                .map(host -> new InetSocketAddress(host, peer.port()))
                .toList();
    }

    private static <T> List<T> beginningWith(@Nullable T first, List<T> all) {
        return all.stream().sorted(Comparator.comparing(each -> !each.equals(first))).toList();
    }

    /// Whether the round has more to try, so that a failure is no reason to wait or to give up.
    boolean hasUntried() {
        return !untriedAddresses.isEmpty() || !untriedNames.isEmpty();
    }

    /// The process has responded at the last address, which ends the round.
    void onConnected() {
        workingName = name;
        workingAddress = address;
        untriedNames.clear();
        untriedAddresses.clear();
    }
}
