package io.balsa.raft.peer;

import io.balsa.raft.model.MemberId;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The port on which a process listens for other members, with its connections to them. Beside a
/// member's messages, it carries the application's requests between processes, which need not be
/// members yet. Applications do not implement it. Thread-safe.
public interface PeerPort extends AutoCloseable {
    /// Serves the requests of other processes. They pass the same TLS and shared secret checks as
    /// members.
    interface Handler {
        /// Runs on the port's only thread, so it must not block.
        ///
        /// @param caller for logs, such as `CN=four at 10.0.0.4:41822` or `anonymous at
        ///   10.0.0.4:41822`
        CompletableFuture<ByteBuffer> serve(ByteBuffer request, String caller);
    }

    /// The port of the first listener. If port 0 was requested, the one that was chosen.
    int port();

    /// The size of the largest command that a member can replicate through it.
    int commandBytesMax();

    /// Passes all further requests to `handler`.
    void serve(Handler handler);

    /// Sets the peer address that this member advertises, so that a member that does not know it
    /// yet can respond. The default is the listen address, unless that is a wildcard address.
    void advertise(PeerAddress address);

    /// Sets the client address that this member advertises. Connected members learn it when they
    /// reconnect.
    void advertiseToClients(PeerAddress address);

    /// The client address that another member has [advertised][#advertiseToClients].
    Optional<PeerAddress> clientAddress(MemberId member);

    /// Drops all further messages to and from exactly these members. Simulates a network partition
    /// in tests.
    void separateFrom(Set<MemberId> members);

    /// Its counters since it was opened.
    TransportStatistics statistics();

    /// Completes with the cause if the port's thread terminates unexpectedly. Nothing is sent or
    /// received after that, and its member stalls.
    CompletableFuture<Throwable> failure();

    /// Close its member first. Idempotent.
    @Override
    void close();
}
