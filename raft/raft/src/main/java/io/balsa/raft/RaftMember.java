package io.balsa.raft;

import io.balsa.raft.node.Node;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.PeerAddress;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/// A running member with everything that it needs: data directory, log, transport and threads.
///
///     var member =
///             RaftMember.of(new Counter())
///                     .id(1)
///                     .initialMembers("1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003")
///                     .dataDirectory(Path.of("data/1"))
///                     .start();
///     member.node().propose(command).join();
///
/// Use [#node] for proposals, reads and membership changes.
///
/// @param <R> what applying a command results in
public final class RaftMember<R> implements AutoCloseable {
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);

    private final Node<R> node;
    private final OpenResources parts;
    private final @Nullable PeerAddress address;

    RaftMember(Node<R> node, OpenResources parts, @Nullable PeerAddress address) {
        this.node = node;
        this.parts = parts;
        this.address = address;
        // This may run on the transport's own thread, which is needed to close the port.
        var _ =
                node.termination()
                        .whenCompleteAsync((_, _) -> parts.close(), Thread::startVirtualThread);
    }

    /// Configures a member that replicates `machine`.
    public static <R> RaftMemberBuilder<R> of(StateMachine<R> machine) {
        return new RaftMemberBuilder<>(machine);
    }

    /// The node, through which the application proposes and reads.
    public Node<R> node() {
        return node;
    }

    /// The peer address, with the actual port if an ephemeral one was requested.
    ///
    /// @throws IllegalStateException if the application supplied the transport
    public PeerAddress address() {
        if (address == null) {
            throw new IllegalStateException(
                    "the address is unknown because the application supplied the transport");
        }
        return address;
    }

    /// Registers a JVM shutdown hook that closes the member, for example on SIGTERM. A leader first
    /// transfers leadership, waiting at most 5 s.
    public void closeOnShutdown() {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(
                                () -> {
                                    node.shutdown(TRANSFER_TIMEOUT).handle((_, _) -> true).join();
                                    parts.close();
                                },
                                "member-end"));
    }

    /// Stops the member and closes its resources. Blocks until that is done.
    @Override
    public void close() {
        node.close();
        node.termination().handle((_, _) -> true).join();
        parts.close();
    }
}
