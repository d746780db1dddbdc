package io.balsa.verification.mutation;

import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

/// Tests the simulation of hosts: it must find each planted bug.
@Tag("nightly")
class HostBugsTest {
    static List<Arguments> bugs() {
        return List.of(
                bug(
                        "ReadsSeeAcknowledgedWrites",
                        "a quiescent leader serves reads without a quorum",
                        "EventLoop",
                        new Change(
                                "reads.add(query, lease);",
                                """
                                if (timers.isQuiescent() && raft.followers().size() > 0) {
                                    lanes.applier().read(raft.commitIndex(), List.of(query));
                                } else {
                                    reads.add(query, lease);
                                }
                                """)),
                bug(
                        "Liveness",
                        "a follower sleeps through the failure of its leader's host",
                        "Quiescence",
                        new Change("&& before.isLive(leader)", "&& !isQuiescent")),
                bug(
                        "Liveness",
                        "a leader sleeps through the return of a follower's host",
                        "Quiescence",
                        new Change("if (mustContactFollowers &&", "if (false &&")),
                bug(
                        "WorkingQuorums",
                        "a replica that does not apply counts as healthy",
                        "EventLoop",
                        new Change(
                                "if (raft.applies() != (next == ApplyState.APPLYING))",
                                "if (false)")),
                bug(
                        "Liveness",
                        "a permit for an election is never returned",
                        "Quiescence",
                        new Change(
                                "release();\n            permittedAt", "hashCode(); permittedAt")));
    }

    private static Arguments bug(String property, String name, String type, Change change) {
        return Arguments.of(PlantedBug.inNode(name, type, change), property);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void findsTheBug(PlantedBug bug, String property) throws Exception {
        BugSearch.in(Simulator.HOSTS).assertFound(bug, property);
    }
}
