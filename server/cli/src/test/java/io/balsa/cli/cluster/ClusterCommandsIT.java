package io.balsa.cli.cluster;

import static io.balsa.cli.terminal.ExitCode.UNREACHABLE;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.raft.model.MemberId;
import io.balsa.server.Server;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.concurrent.CompletableFuture;

@Order(2) // Slow classes start first.
class ClusterCommandsIT {
    private static final long SILENCE_NANOS = SECONDS.toNanos(6);

    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void bootstrapsGrowsAndShrinksACluster() throws Exception {
        var servers = cluster.threeUnbootstrapped();
        var first = TestCluster.endpoint(servers.getFirst());

        assertThat(ok("cluster init -e " + first).out())
                .startsWith("MEMBER  TYPE   ADDRESS")
                .contains("1       voter  " + servers.getFirst().peerAddress());
        assertThat(ok("member add 2=%s -e %s".formatted(peer(servers.get(1)), first)).out())
                .contains("2       learner  " + servers.get(1).peerAddress());
        assertThat(ok("member promote 2 -e " + first).out()).contains("2       voter ");
        var all = TestCluster.endpoints(servers);
        var third =
                ok("member add 3=%s --promote -o json -e %s".formatted(peer(servers.get(2)), all));
        assertThat(OutputJson.parse(third.out()).at("/members/2/voter").asBoolean()).isTrue();
        assertThat(ok("cluster transfer 2 -e " + all).out())
                .startsWith("member 2 is the leader, term ");
        assertThat(TestCluster.leader(servers)).isSameAs(servers.get(1));
        var removed = OutputJson.parse(ok("member remove 3 -o json -e " + all).out());
        assertThat(removed.get("members")).hasSize(2);
        assertThat(removed.at("/retired/0").asLong()).isEqualTo(3);
    }

    /// A newly elected leader has had no contact with its followers yet.
    @Test
    void considersNoMemberDownRightAfterAnElection() throws Exception {
        var all = TestCluster.endpoints(cluster.three());

        for (var round = 1; round <= 6; round++) {
            ok("cluster transfer %d -e %s".formatted(round % 3 + 1, all));
        }
    }

    @Test
    void bootstrapsAClusterOfSeveralMembers() throws Exception {
        var servers = cluster.threeUnbootstrapped();

        ok(
                "cluster init 1=%s 2=%s 3=%s -e %s"
                        .formatted(
                                peer(servers.get(0)),
                                peer(servers.get(1)),
                                peer(servers.get(2)),
                                TestCluster.endpoint(servers.getFirst())));

        TestCluster.await(() -> servers.stream().allMatch(s -> s.state().leader() != null));
    }

    /// Also when other endpoints are unreachable, as with the default endpoints.
    @Test
    void failsFastWithAHintIfTheClusterIsNotBootstrapped() throws Exception {
        var servers = cluster.threeUnbootstrapped();
        var first = TestCluster.endpoint(servers.getFirst());

        for (var command : List.of("put a 1", "get a", "cluster transfer 2")) {
            for (var others : List.of(servers.get(1).clientAddress(), "127.0.0.1:1")) {
                failed(
                        run("%s --timeout 1h -e %s,%s".formatted(command, first, others)),
                        "does not belong to a cluster",
                        "balsa cluster init --endpoints 127.0.0.1:");
            }
        }
    }

    @Test
    void transfersLeadershipToAnUpToDateVoter() throws Exception {
        var servers = cluster.three();
        var before = TestCluster.leader(servers);

        var outcome = ok("cluster transfer -o json -e " + TestCluster.endpoints(servers));

        assertThat(OutputJson.parse(outcome.out()).get("term").asLong()).isGreaterThan(1);
        assertThat(TestCluster.leader(TestCluster.without(before, servers))).isNotNull();
    }

    @Test
    void reportsRejectedChangesWithAHint() throws Exception {
        var one = TestCluster.endpoint(cluster.alone());

        failed(run("cluster init -e " + one), "belongs to", "shows its cluster");
        failed(run("member promote 9 -e " + one), "9", "lists the members");
        failed(run("member remove 9 -e " + one), "no member 9", "lists the members");
        failed(run("member remove 1 -e " + one), "voter");
        failed(run("cluster transfer 9 -e " + one), "9");
        failed(run("member add 1=127.0.0.1:1 -e " + one), "1");
    }

    @Test
    void rejectsARemovalOrTransferThatDependsOnADownMember() throws Exception {
        var servers = cluster.three();
        var leader = TestCluster.leader(servers);
        var others = TestCluster.without(leader, servers);
        var down = others.getFirst().state().member().value();
        var up = others.getLast().state().member().value();
        others.getFirst().close();
        var endpoints = TestCluster.endpoints(List.of(leader, others.getLast()));

        TestCluster.await(() -> servers.stream().anyMatch(server -> hasLost(server, down)));
        failed(
                run("cluster transfer %d -e %s".formatted(down, endpoints)),
                "no recent contact with member");
        failed(
                run("member remove %d -e %s".formatted(up, endpoints)),
                "only 1 of the 2 resulting voters",
                "start the others");
    }

    /// Whether it is the leader, and has had no contact with `member` for so long that commands
    /// consider it down.
    private static boolean hasLost(Server server, long member) {
        var follower = server.state().followers().get(MemberId.of(member));
        return TestCluster.leads(server)
                && follower != null
                && follower.contactAgeNanos() > SILENCE_NANOS;
    }

    @Test
    void reportsALearnerThatDoesNotCatchUp() throws Exception {
        var one = TestCluster.endpoint(cluster.alone());
        var unused = TestCluster.unusedEndpoint();

        var outcome = run("member add 2=%s --catch-up-timeout 1ms -e %s".formatted(unused, one));

        assertThat(outcome.exitCode()).isEqualTo(4);
        assertThat(outcome.err())
                .contains("has not caught up", "is not responding", unused, "keeps catching up");
        failed(run("cluster transfer 2 -e " + one), "is a learner", "'balsa member promote 2'");
        failed(run("member promote 2 -e " + one), "no recent contact with member 2", "Start it");
        assertThat(ok("member remove 2 -e " + one).out()).doesNotContain("learner");
        assertThat(ok("member add 3=%s --no-wait -e %s".formatted(unused, one)).out())
                .contains("learner");
    }

    @Test
    void reportsNoLeaderWithoutAQuorum() throws Exception {
        var servers = cluster.three();
        var leader = TestCluster.leader(servers);
        for (var follower : TestCluster.without(leader, servers)) {
            follower.close();
        }
        var last = TestCluster.endpoint(leader);
        TestCluster.await(() -> leader.state().leader() == null);

        for (var change :
                List.of(
                        "cluster transfer",
                        "member promote 2",
                        "member remove 2",
                        "member add 4=127.0.0.1:1")) {
            var outcome = runUntilReachable("%s -e %s".formatted(change, last));

            assertThat(outcome.exitCode()).isEqualTo(4);
            assertThat(outcome.err()).contains(last, "Check the members with 'balsa status'");
        }
    }

    /// The timeout also limits the initial status request, which on a busy machine may take longer
    /// than detecting that there is no leader.
    private static Outcome runUntilReachable(String line) {
        var outcome = run(line + " --timeout 500ms");
        for (var seconds = 2; seconds < 60 && outcome.exitCode() == UNREACHABLE; seconds *= 2) {
            outcome = run("%s --timeout %ds".formatted(line, seconds));
        }
        return outcome;
    }

    @Test
    void reportsThatNoMemberIsReachable() throws Exception {
        var unused = TestCluster.unusedEndpoint();

        for (var command :
                List.of(
                        "cluster init",
                        "member add 2=127.0.0.1:1",
                        "member promote 2",
                        "member remove 2",
                        "cluster transfer",
                        "cluster watch")) {
            var outcome = run("%s -e %s".formatted(command, unused));

            assertThat(outcome.exitCode()).isEqualTo(3);
            assertThat(outcome.err()).contains(unused + ": connection refused", "--endpoints");
        }
    }

    @Test
    void watchPrintsTheStatusOfEachMember() throws Exception {
        var servers = cluster.three();
        servers.forEach(server -> server.ready().join());
        TestCluster.awaitAllApplied(servers);
        var all = TestCluster.endpoints(servers);

        var first = ok("cluster watch --changes 3 -e " + all);
        assertThat(first.out().lines())
                .hasSize(3)
                .allMatch(line -> line.contains(" leader 1 ") && line.contains(" applied "))
                .anyMatch(line -> line.contains("member 1   Leader"));

        var json = ok("cluster watch --changes 1 -o json -e " + all).out();
        assertThat(json.lines()).hasSize(1);
        assertThat(OutputJson.parse(json).get("term").asLong()).isPositive();
    }

    @Test
    void watchShowsANewLeaderAndANewMemberUntilItsOutputIsClosed() throws Exception {
        var servers = cluster.three();
        var all = TestCluster.endpoints(servers);
        var next = TestCluster.without(TestCluster.leader(servers), servers).getFirst();
        var id = next.state().member().value();
        var reader = new OutputReader();
        var watch =
                CompletableFuture.supplyAsync(
                        () ->
                                CliRunner.runInto(
                                        reader, "cluster", "watch", "-o", "json", "-e", all),
                        Thread::startVirtualThread);
        TestCluster.await(() -> reader.hasRead("\"voters\":[1,2,3],\"learners\":[]"));

        ok("cluster transfer %d -e %s".formatted(id, all));
        TestCluster.await(() -> reader.hasRead("\"role\":\"Leader\",\"leader\":" + id));
        ok("member add 4=%s --no-wait -e %s".formatted(TestCluster.unusedEndpoint(), all));
        TestCluster.await(() -> reader.hasRead("\"voters\":[1,2,3],\"learners\":[4]"));
        reader.leave();

        TestCluster.await(() -> run("put k v -e " + all).exitCode() == 0 && watch.isDone());
        assertThat(watch.join()).isZero();
    }

    private static String peer(Server server) {
        return server.peerAddress().toString();
    }

    private static Outcome ok(String line) {
        var outcome = run(line);
        assertThat(outcome.err()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
        return outcome;
    }

    private static void failed(Outcome outcome, CharSequence... words) {
        assertThat(outcome.err()).startsWith("balsa: ").contains(words);
        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.out()).isEmpty();
    }

    private static Outcome run(String line) {
        return CliRunner.run(line.split(" "));
    }
}
