package io.balsa.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

class KeyCommandsIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private String endpoint = "";

    @BeforeEach
    void start() throws Exception {
        endpoint = TestCluster.endpoint(cluster.alone());
    }

    @Test
    void whatWasPutCanBeRead() {
        assertThat(run("put", "greeting", "hello"))
                .isEqualTo(new Outcome(0, "ok, revision 2\n", ""));
        assertThat(run("get", "greeting")).isEqualTo(new Outcome(0, "hello\n", ""));
        for (var consistency : new String[] {"linearizable", "follower", "local"}) {
            assertThat(run("get", "greeting", "--consistency", consistency).out())
                    .isEqualTo("hello\n");
        }
    }

    @Test
    void aTransactionChangesAllKeysOrNone() {
        run("put", "a", "1");
        run("put", "b", "2");
        var words =
                "--if-revision a 2 --if-revision c 0 --if-value b 2"
                        + " --update a -1 --put c 3 --delete b";

        assertThat(run("txn", words.split(" ", -1)))
                .isEqualTo(new Outcome(0, "ok, revision 4\n", ""));
        assertThat(run("txn", words.replace("-1", "again").split(" ", -1)))
                .isEqualTo(new Outcome(1, "", "balsa: not written: a condition does not hold\n"));
        assertThat(run("get", "--prefix", "").out()).isEqualTo("a\t-1\nc\t3\n");
    }

    @Test
    void aMissingKeyExitsWithOne() {
        assertThat(run("get", "nothing"))
                .isEqualTo(new Outcome(1, "", "balsa: key 'nothing' not found\n"));
        assertThat(run("del", "nothing"))
                .isEqualTo(new Outcome(1, "deleted 0 keys\n", "balsa: key 'nothing' not found\n"));
        assertThat(run("get", "--prefix", "nothing"))
                .isEqualTo(new Outcome(1, "", "balsa: no key starts with 'nothing'\n"));
    }

    @Test
    void aPrefixReadsAndDeletesAllThatStartWithIt() {
        run("put", "a/1", "x");
        run("put", "a/2", "y");
        run("put", "b/1", "z");

        assertThat(run("get", "--prefix", "a/").out()).isEqualTo("a/1\tx\na/2\ty\n");
        assertThat(run("get", "--prefix", "").out()).hasLineCount(3);
        assertThat(run("get", "--prefix", "a/", "--limit", "1"))
                .isEqualTo(new Outcome(0, "a/1\tx\n", "and 1 more: raise --limit\n"));
        assertThat(run("del", "--prefix", "a/").out()).isEqualTo("deleted 2 keys\n");
        assertThat(run("get", "--prefix").out()).isEqualTo("b/1\tz\n");
    }

    @Test
    void oldRevisionsCanBeReadUntilTheyAreCompacted() {
        run("put", "k", "one");
        run("put", "k", "two");
        run("del", "k");
        run("put", "k", "three");

        assertThat(run("get", "k", "--revision", "3").out()).isEqualTo("two\n");
        assertThat(run("get", "--prefix", "--revision", "2").out()).isEqualTo("k\tone\n");
        assertThat(run("compact", "3"))
                .isEqualTo(new Outcome(0, "revisions from 3 to 5 can be read\n", ""));
        assertThat(run("compact", "3").exitCode()).isZero();
        var compacted = run("get", "k", "--revision", "2");
        assertThat(compacted.exitCode()).isOne();
        assertThat(compacted.err())
                .contains("mvcc: required revision has been compacted\n'balsa get' shows the");
    }

    @Test
    void aRangeIsHalfOpen() {
        for (var key : new String[] {"a", "b", "c", "d"}) {
            run("put", key, "v");
        }

        assertThat(run("get", "--from", "b", "--to", "d").out()).isEqualTo("b\tv\nc\tv\n");
        assertThat(run("get", "--from", "c").out()).isEqualTo("c\tv\nd\tv\n");
        assertThat(run("get", "--to", "b").out()).isEqualTo("a\tv\n");
        assertThat(run("get", "--keys-only", "--to", "b").out()).isEqualTo("a\n");
        assertThat(run("get", "--prefix", "--limit", "3"))
                .isEqualTo(new Outcome(0, "a\tv\nb\tv\nc\tv\n", "and 1 more: raise --limit\n"));
        assertThat(run("get", "--prefix", "--count-only")).isEqualTo(new Outcome(0, "4\n", ""));
        assertThat(run("get", "--prefix", "--count-only", "-o", "json").out())
                .isEqualTo("{\n  \"revision\" : 5,\n  \"count\" : 4\n}\n");
    }

    @Test
    void casWritesOnlyIfTheConditionHolds() {
        assertThat(run("put", "k", "one", "--if-absent"))
                .isEqualTo(new Outcome(0, "ok, revision 2\n", ""));
        assertThat(run("put", "k", "two", "--if-absent"))
                .isEqualTo(
                        new Outcome(
                                1,
                                "",
                                "balsa: not written: 'k' is 'one', version 1, last written at"
                                        + " revision 2\n"));
        assertThat(run("put", "k", "two", "--if-version", "1").exitCode()).isZero();
        assertThat(run("put", "k", "three", "--if-revision", "2").exitCode()).isOne();
        assertThat(run("put", "k", "three", "--if-value", "two").exitCode()).isZero();
        assertThat(run("get", "k").out()).isEqualTo("three\n");
        assertThat(run("del", "k", "--if-version", "3").exitCode()).isZero();
        assertThat(run("put", "k", "x", "--if-version", "3"))
                .isEqualTo(new Outcome(1, "", "balsa: not written: key 'k' not found\n"));
    }

    @Test
    void aFailedCasShowsTheActualValueInJson() {
        run("put", "k", "one");

        assertThat(run("put", "k", "two", "--if-absent", "-o", "json").out())
                .isEqualTo(
                        """
                        {
                          "succeeded" : false,
                          "revision" : 2,
                          "actual" : {
                            "key" : "k",
                            "value" : "one",
                            "version" : 1,
                            "create_revision" : 2,
                            "mod_revision" : 2
                          }
                        }
                        """);
    }

    @Test
    void keysAndValuesMayHoldAnything() {
        run("put", "a b/c\nd", "x\ty");
        run("put", "empty", "");

        assertThat(run("get", "a b/c\nd").out()).isEqualTo("x\ty\n");
        assertThat(run("get", "empty").out()).isEqualTo("\n");
        assertThat(run("get", "--prefix").out()).isEqualTo("a b/c\\u000ad\tx\\u0009y\nempty\t\n");
        assertThat(run("get", "--keys-only", "--prefix", "e", "-o", "json").out())
                .contains("\"key\" : \"empty\"")
                .doesNotContain("\"value\"");
    }

    @Test
    void rejectsAnEmptyKeyAndAnOversizedValue() {
        var nameless = run("put", "", "x");
        assertThat(nameless.exitCode()).isEqualTo(2);
        assertThat(nameless.err()).isEqualTo("balsa: KEY is empty: a key has at least one byte\n");
        var tooLarge = run("put", "k", "x".repeat(2_000_000));
        assertThat(tooLarge.exitCode()).isOne();
        assertThat(tooLarge.err()).contains(endpoint, "limits.request_bytes_max is 1572864");
    }

    @Test
    void deletingEverythingTakesMoreThanAnEmptyPrefix() {
        assertThat(run("del", "--prefix", "").exitCode()).isEqualTo(2);
    }

    @Test
    void printsATable() {
        run("put", "a", "x");
        run("put", "long key", "tab\there");

        assertThat(run("get", "--prefix", "", "-o", "table").out())
                .isEqualTo(
                        """
                        KEY       VALUE          VERSION  CREATED  MODIFIED
                        a         x              1        2        2
                        long key  tab\\u0009here  1        3        3
                        """);
    }

    @Test
    void printsJson() {
        run("put", "a", "x");

        assertThat(run("get", "a", "-o", "json").out())
                .isEqualTo(
                        """
                        {
                          "revision" : 2,
                          "count" : 1,
                          "more" : false,
                          "kvs" : [ {
                            "key" : "a",
                            "value" : "x",
                            "version" : 1,
                            "create_revision" : 2,
                            "mod_revision" : 2
                          } ]
                        }
                        """);
        assertThat(run("del", "a", "-o", "json").out())
                .isEqualTo("{\n  \"deleted\" : 1,\n  \"revision\" : 3\n}\n");
    }

    @Test
    void triesTheNextMemberWhenOneIsDown() throws Exception {
        var both = "%s,%s".formatted(TestCluster.unusedEndpoint(), endpoint);

        assertThat(CliRunner.run("put", "k", "v", "-e", both, "--timeout", "60s").exitCode())
                .isZero();
        assertThat(CliRunner.run("get", "k", "-e", both, "--timeout", "60s").out())
                .isEqualTo("v\n");
    }

    /// It accepts connections but never responds.
    @Test
    void failsOverWhenAMemberDoesNotRespond() throws Exception {
        try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var both = "127.0.0.1:%d,%s".formatted(mute.getLocalPort(), endpoint);

            assertThat(CliRunner.run("put", "k", "v", "-e", both, "--timeout", "60s").exitCode())
                    .isZero();
            assertThat(CliRunner.run("get", "k", "-e", both, "--timeout", "60s").out())
                    .isEqualTo("v\n");
        }
    }

    @Test
    void namesTheUnreachableEndpointWithAHint() throws Exception {
        var unused = TestCluster.unusedEndpoint();

        for (var command :
                new String[] {"get k", "put k v", "del k", "get --prefix", "put k v --if-absent"}) {
            var outcome = CliRunner.run((command + " -e " + unused).split(" "));

            assertThat(outcome.exitCode()).isEqualTo(3);
            assertThat(outcome.out()).isEmpty();
            assertThat(outcome.err())
                    .startsWith("balsa: no member responded. " + unused)
                    .contains("refused", "try 'balsa demo'");
        }
    }

    @Test
    void timesOutOnAPortThatIsNotABalsaMember() throws Exception {
        try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var where = "127.0.0.1:" + mute.getLocalPort();

            var outcome = CliRunner.run("get", "k", "-e", where, "--timeout", "200ms");

            assertThat(outcome.exitCode()).isEqualTo(3);
            assertThat(outcome.err()).contains(where + ": timed out");
        }
    }

    @Test
    void reportsWhetherAWriteMayHaveBeenAppliedWithoutAQuorum() throws Exception {
        var servers = cluster.three();
        var leader = TestCluster.leader(servers);
        for (var follower : TestCluster.without(leader, servers)) {
            follower.close();
        }

        var put =
                CliRunner.run(
                        "put", "k", "v", "-e", TestCluster.endpoint(leader), "--timeout", "4s");
        var get = CliRunner.run("get", "k", "-e", TestCluster.endpoint(leader), "--timeout", "4s");

        assertThat(put.exitCode()).isIn(4, 5);
        assertThat(put.err())
                .contains(TestCluster.endpoint(leader), "Check the members with 'balsa status'");
        assertThat(put.err().contains("may have been applied")).isEqualTo(put.exitCode() == 5);
        assertThat(get.exitCode()).isEqualTo(4);
        assertThat(
                        CliRunner.run(
                                "get",
                                "k",
                                "-e",
                                TestCluster.endpoint(leader),
                                "--consistency",
                                "local"))
                .isEqualTo(new Outcome(1, "", "balsa: key 'k' not found\n"));
    }

    private Outcome run(String command, String... arguments) {
        var all = new ArrayList<>(List.of(command));
        all.addAll(List.of(arguments));
        all.addAll(List.of("-e", endpoint, "--timeout", "60s"));
        return CliRunner.run(all.toArray(String[]::new));
    }
}
