package io.balsa.scenarios;

import io.balsa.raft.testkit.certificate.TestAuthority;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks a cluster with mutual TLS between its members.
@Tag("nightly")
class PeerTlsIT {

    private final TestAuthority authority = TestAuthority.named("members");

    @RegisterExtension private final Cluster cluster = new Cluster();

    private void enableTls(MemberProcess member) throws IOException {
        var files = authority.issue("member").write(member.home(), "member");
        member.set("raft.transport", "grpc")
                .set("peer_tls.cert_file", files.certificate())
                .set("peer_tls.key_file", files.key())
                .set("peer_tls.trusted_ca_file", authority.write(member.home().resolve("ca.pem")));
    }

    /// A member restarts with a certificate from an unknown CA, and the others continue without it.
    /// It rejoins without a restart once its files are fixed. Then the leader is killed.
    @Test
    void rejectsAnUntrustedMemberUntilItsCertificateIsReplaced() throws Exception {
        cluster.start(3, this::enableTls);
        var untrusted = cluster.member(3);
        cluster.write(cluster.awaitLeader(), "a", "1", 1);
        cluster.awaitEverywhere(Map.of("a", "1"));
        untrusted.kill();
        var unknown = TestAuthority.named("unknown");
        unknown.issue("member").write(untrusted.home(), "member");
        // A member that does not trust its own certificate does not start.
        Files.writeString(
                untrusted.home().resolve("ca.pem"),
                authority.certificate() + unknown.certificate());
        untrusted.start();
        var first = cluster.awaitLeader(cluster.without(untrusted));
        cluster.write(first, "b", "2", 2);
        awaitLine(
                cluster.without(untrusted),
                "closed a connection to the peer port",
                "its certificate is not signed by a trusted CA");
        awaitLine(List.of(untrusted), "unreachable: it rejected the presented certificate");

        authority.issue("member").write(untrusted.home(), "member");
        cluster.awaitEverywhere(Map.of("a", "1", "b", "2"));
        first.kill();
        var second = cluster.awaitLeader();
        cluster.write(second, "c", "3", 3);
        first.start();

        cluster.awaitEverywhere(Map.of("a", "1", "b", "2", "c", "3"));
    }

    /// These lines are rate-limited, so one member that logs it is enough.
    private static void awaitLine(List<MemberProcess> members, String... parts) throws Exception {
        Polling.untilTrue(
                "a line with " + List.of(parts),
                () -> {
                    for (var member : members) {
                        var lines = member.log().lines();
                        if (lines.anyMatch(line -> Stream.of(parts).allMatch(line::contains))) {
                            return true;
                        }
                    }
                    return false;
                });
    }
}
