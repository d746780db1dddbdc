package io.balsa.scenarios.docs;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.raft.member.RaftMember;
import io.balsa.raft.member.RaftMemberBuilder;
import io.balsa.raft.micrometer.RaftMeters;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.StateMachine;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsFiles;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Fragments of Java code that the documents show. They are compiled, not run. `CodeBlocksTest`
/// checks that the pages quote them exactly.
interface Snippets {

    void backUp(long fencingToken);

    /// docs/use/client.md
    default ClientOptions clientTls(String password) throws Exception {
        var options =
                ClientOptions.of("member-1.example.org:2379")
                        .withSecurity(new ConnectionSecurity.Tls(Path.of("ca.pem")))
                        .withLogin(new ClientOptions.Login("web", password));
        return options;
    }

    /// docs/use/from-zookeeper.md
    default void lock(BalsaClient client) throws Exception {
        try (var lock = client.recipes().lock("backup").acquire()) {
            backUp(lock.fencingToken());
        }
    }

    /// docs/embed/guide.md
    default RaftMemberBuilder<?> peerTls(
            StateMachine<?> machine, Path certificate, Path key, Path authority) throws Exception {
        var files = new TlsFiles(new TlsFiles.CertificateAndKey(certificate, key), authority);
        var credentials = Credentials.open("member", files);
        var builder =
                RaftMember.of(machine).transportOptions(TransportOptions.DEFAULT.with(credentials));
        return builder;
    }

    /// docs/operate/metrics.md
    default void metrics(RaftNode<?> node, MeterRegistry registry) {
        var meters = new RaftMeters(node, Tags.of("group", "orders"));
        meters.bindTo(registry);
    }

    /// README.md
    default void lockWithNewClient() throws Exception {
        try (var client = BalsaClient.of("127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379");
                var lock = client.recipes().lock("backup").acquire()) {
            // If this process dies, its lease expires and the next waiter gets the lock.
            // The token grows with each holder, so storage can reject a stale one.
            backUp(lock.fencingToken());
        }
    }

    /// README.md
    default void replicatedCounter(long id) throws Exception {
        var total = new AtomicLong();
        StateMachine<Long> counter = (entry, command) -> total.addAndGet(command.getLong());
        var builder = RaftMember.of(counter).id(id).dataDirectory(Path.of("data"));

        try (var member = builder.initialMembers("1=a:7000,2=b:7000,3=c:7000").start()) {
            var addFive = ByteBuffer.allocate(Long.BYTES).putLong(0, 5);
            var sum = member.node().propose(addFive).join().result(); // durable on a majority
            var latest = member.node().read(Consistency.LINEARIZABLE, total::get).join();
            System.out.println(sum + " " + latest);
        }
    }
}
