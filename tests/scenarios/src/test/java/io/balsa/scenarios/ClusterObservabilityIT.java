package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Checks three members over HTTP, as the tests of the OpenRaft + SurrealKV store do: elections at
/// `GET /status`, and writes at `/kv/{key}`.
///
/// `-Dgroups=cluster` runs only these tests. That store allows 12 s for each; here they may take
/// longer on a busy machine. The members use the HTTP peer transport, so every build covers it.
@Tag("cluster")
class ClusterObservabilityIT {
    /// Consecutive equal results. They span as long as that store's three polls, 200 ms apart.
    private static final int STABLE_POLLS = 12;

    @RegisterExtension private final Cluster cluster = new Cluster();

    @BeforeEach
    void startCluster() throws IOException {
        cluster.start(3, member -> member.set("raft.transport", "http"));
    }

    @Test
    void threeMembersReportOneStableLeader() throws Exception {

        var seen = new ArrayList<List<String>>();

        Polling.untilTrue(
                "the same single leader in %d consecutive polls".formatted(STABLE_POLLS),
                () -> {
                    var roles = roles();
                    if (Collections.frequency(roles, "Leader") != 1
                            || Collections.frequency(roles, "Follower") != 2
                            || (!seen.isEmpty() && !seen.getLast().equals(roles))) {
                        seen.clear();
                    } else {
                        seen.add(roles);
                    }
                    return seen.size() == STABLE_POLLS;
                });
    }

    @Test
    void aWriteToTheLeaderIsVisibleOnAllMembers() throws Exception {

        var leader = cluster.awaitLeader();

        cluster.put(leader, "visible", "everywhere");

        for (var member : cluster.members()) {
            assertThat(
                            Polling.until(
                                    "member %d applies the write".formatted(member.id()),
                                    () -> member.http().localValue("visible")))
                    .isEqualTo("everywhere");
        }
    }

    private List<String> roles() throws InterruptedException {
        var roles = new ArrayList<String>();
        for (var member : cluster.members()) {
            member.requireRunning();
            roles.add(member.http().role().orElse("(no response)"));
        }
        return roles;
    }
}
