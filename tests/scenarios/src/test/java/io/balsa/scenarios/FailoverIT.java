package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/// Checks that a cluster stays available when members fail. `-Dscenario.rounds=N` repeats each
/// test, and `-Dscenario.transport=http` or `tcp` selects the peer transport.
class FailoverIT {
    private static final int WRITES = 8;

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final Map<String, String> written = new TreeMap<>();

    static IntStream rounds() {
        return IntStream.rangeClosed(1, Integer.getInteger("scenario.rounds", 1));
    }

    @BeforeEach
    void startCluster() throws IOException {
        var transport = System.getProperty("scenario.transport", "grpc");
        cluster.start(3, member -> member.set("raft.transport", transport));
    }

    @ParameterizedTest(name = "round {0}")
    @MethodSource("rounds")
    void losesNoWriteWhenTheLeaderIsKilled(int round) throws Exception {
        var first = cluster.awaitLeader();
        write(first);

        first.kill();
        var second = cluster.awaitLeader();
        assertThat(second.id()).isNotEqualTo(first.id());
        write(second);
        first.start();

        assertAllAgree();
    }

    @ParameterizedTest(name = "round {0}")
    @MethodSource("rounds")
    @Tag("nightly")
    void aPausedLeaderStepsDownOnResumeAndServesNoStaleRead(int round) throws Exception {
        var first = cluster.awaitLeader();
        write(first);
        var firstTerm = cluster.awaitState(first).term();

        first.pause();
        var second = cluster.awaitLeader();
        assertThat(second.id()).isNotEqualTo(first.id());
        write(second);
        first.resume();

        // It still considers itself the leader, and must learn otherwise before it responds.
        assertThat(cluster.readAll(first)).isEqualTo(written);
        assertAllAgree();
        assertThat(cluster.awaitState(first).term()).isGreaterThan(firstTerm);
        cluster.awaitLog(first, "member %d follows member \\d in term".formatted(first.id()));
    }

    @ParameterizedTest(name = "round {0}")
    @MethodSource("rounds")
    @Tag("nightly")
    void aLeaderShutsDownCleanlyOnSigterm(int round) throws Exception {
        var first = cluster.awaitLeader();
        write(first);

        assertThat(first.terminate()).isZero();
        write(cluster.awaitLeader());
        first.start();

        assertAllAgree();
        assertThat(first.workingDirectory()).isEmptyDirectory();
    }

    @ParameterizedTest(name = "round {0}")
    @MethodSource("rounds")
    void acknowledgedWritesSurviveACrashOfAllMembers(int round) throws Exception {
        cluster.awaitLeader();
        var acknowledged = new ConcurrentSkipListMap<String, String>();
        var writer =
                cluster.repeat(i -> {
                    var key = "raft-key-" + i;
                    if (cluster.member(i % 3 + 1).http().write(key, "value-" + i, i + 1)) {
                        acknowledged.put(key, "value-" + i);
                    }
                });
        cluster.await("some writes", () -> acknowledged.size() >= 5 * WRITES);

        for (var member : cluster.members()) {
            member.kill();
        }
        writer.stop();
        for (var member : cluster.members()) {
            member.start();
        }

        cluster.awaitLeader();
        for (var member : cluster.members()) {
            assertThat(cluster.readAll(member)).containsAllEntriesOf(acknowledged);
        }
    }

    private void write(MemberProcess through) throws Exception {
        for (var i = 0; i < WRITES; i++) {
            var number = written.size();
            var key = "raft-key-" + number;
            cluster.write(through, key, "value-" + number, number + 1);
            written.put(key, "value-" + number);
        }
    }

    private void assertAllAgree() throws Exception {
        assertThat(written).hasSize(2 * WRITES);
        cluster.awaitLeader();
        cluster.awaitEverywhere(written);
        for (var member : cluster.members()) {
            assertThat(cluster.awaitState(member).voters()).isEqualTo("[1,2,3]");
            assertThat(cluster.readAll(member)).isEqualTo(written);
        }
    }
}
