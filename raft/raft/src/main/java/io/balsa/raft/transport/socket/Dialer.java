package io.balsa.raft.transport.socket;

import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.protocol.Disconnect;
import io.balsa.raft.transport.protocol.SocketFamily;
import io.balsa.raft.transport.socket.AddressBook.PossibleAddresses;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/// Chooses where to dial another process, for the connections of members and for the requests of
/// processes that are not members yet.
///
/// It goes through every IP address of every name in *rounds*. A round begins with the address that
/// last worked, and resolves each name again. Runs on the event loop only; names are resolved on
/// other threads.
final class Dialer {
    private final PossibleAddresses names;
    private final SocketFamily family;
    private final Function<String, List<InetAddress>> resolver;
    private final Executor loop;

    private final Queue<PeerAddress> untriedNames = new ArrayDeque<>();
    private final Queue<InetSocketAddress> untriedAddresses = new ArrayDeque<>();
    private @Nullable PeerAddress name;
    private @Nullable InetSocketAddress address;
    private @Nullable PeerAddress workingName;
    private @Nullable InetSocketAddress workingAddress;

    /// @param resolver the IP addresses of a host, if any. It may block
    Dialer(
            PossibleAddresses names,
            SocketFamily family,
            Function<String, List<InetAddress>> resolver,
            Executor loop) {
        this.names = names;
        this.family = family;
        this.resolver = resolver;
        this.loop = loop;
    }

    /// Passes the next address to `dial`, or calls `onFailure` if the next name has none. Begins a
    /// round if there is none.
    void next(Consumer<InetSocketAddress> dial, Consumer<Disconnect> onFailure) {
        if (!untriedAddresses.isEmpty()) {
            address = untriedAddresses.remove();
            dial.accept(address);
            return;
        }
        if (untriedNames.isEmpty()) {
            untriedNames.addAll(beginningWith(workingName, names.inOrder()));
        }
        var next = untriedNames.remove();
        name = next;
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

    private List<InetSocketAddress> resolve(PeerAddress peer) {
        if (family == SocketFamily.UNIX) {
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
