package io.balsa.examples.matching;

import io.balsa.examples.matching.http.Address;
import io.balsa.examples.matching.http.Api;
import io.balsa.examples.matching.http.Engine;
import io.balsa.examples.matching.http.HttpPort;
import io.balsa.examples.matching.machine.Exchange;
import io.balsa.examples.matching.machine.Outcome;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftNode;
import io.balsa.raft.model.MemberId;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;

/// A member of an exchange: a replicated [Exchange] with an HTTP port for clients.
public final class MatchingEngine implements AutoCloseable {
    /// The configuration of a member.
    ///
    /// @param http the client address
    /// @param raft the peer address
    /// @param initialMembers the initial members, including this one; empty for a member that is
    ///   added later, or that bootstraps a group with `/init`
    /// @param data the data directory
    /// @param snapshotEntries the number of applied entries between snapshots
    /// @param isChecked whether it checks its log, snapshots and state machine at run time
    public record Settings(
            MemberId id,
            InetSocketAddress http,
            Address raft,
            String initialMembers,
            Path data,
            long snapshotEntries,
            boolean isChecked) {}

    /// How long a leader that shuts down waits for the leadership transfer.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RaftMember<Outcome> member;
    private final HttpPort port;
    private final Exchange exchange;

    private MatchingEngine(RaftMember<Outcome> member, HttpPort port, Exchange exchange) {
        this.member = member;
        this.port = port;
        this.exchange = exchange;
    }

    /// Starts a member. It is listening when this returns, but may not know a leader yet.
    ///
    /// @throws IOException if its data directory or one of its ports cannot be used
    public static MatchingEngine start(Settings settings) throws IOException {
        var exchange = new Exchange();
        var builder =
                RaftMember.of(exchange)
                        .id(settings.id().value())
                        .cluster("matching-engine")
                        .listen(settings.raft().toString())
                        .dataDirectory(settings.data())
                        .snapshotAfter(settings.snapshotEntries(), Long.MAX_VALUE);
        if (!settings.initialMembers().isEmpty()) {
            builder.initialMembers(settings.initialMembers());
        }
        var member = (settings.isChecked() ? builder.checkContracts() : builder).start();
        try {
            var api = new Api(new RunningEngine(member, exchange, settings.raft()));
            return new MatchingEngine(member, HttpPort.open(settings.http(), api), exchange);
        } catch (IOException | RuntimeException failure) {
            member.close();
            throw failure;
        }
    }

    /// The member as the HTTP port uses it.
    private record RunningEngine(RaftNode<Outcome> node, Exchange exchange, Address raftAddress)
            implements Engine {}

    /// The address for clients.
    public InetSocketAddress httpAddress() {
        return port.address();
    }

    public RaftNode<Outcome> node() {
        return member;
    }

    /// The state machine. Access it only within a read on the node.
    public Exchange exchange() {
        return exchange;
    }

    /// Closes the member. A leader first transfers leadership.
    @Override
    public void close() {
        port.close();
        var unused = member.shutdown(TIMEOUT).handle((result, thrown) -> true).join();
        member.close();
    }
}
