package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.keys.ExactlyOnce;
import io.balsa.simulator.property.keys.HistoryLastsUntilCompacted;
import io.balsa.simulator.property.keys.Linearizability;
import io.balsa.simulator.property.keys.NoNeedlessDoubt;
import io.balsa.simulator.property.keys.NoObsoleteReads;
import io.balsa.simulator.property.keys.NoSpaceIsEnforced;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each guarantee of the KV API finds bugs that violate it.
@Tag("nightly")
class KeyValueBugsTest {
    private static final BugSearch BUGS =
            BugSearch.with(WorkloadKind.KEYS, WorkloadKind.IDEMPOTENT_WRITES);

    private static final String STORE = "server/store/src/main/java/io/balsa/kv/store/";
    private static final String ETCD = "server/app/src/main/java/io/balsa/server/api/etcd/";
    private static final String CLIENT = "client/src/main/java/io/balsa/client/call/";

    @Test
    void anyFollowerConfirmsItsReads() throws Exception {
        BUGS.assertFound(
                PlantedBug.inCore(
                        "any follower's request confirms its reads, even without a quorum",
                        "LeaderReads",
                        new Change("&& leaderState.followers().isQuorumWith(requester)", "")),
                Linearizability.class);
    }

    @Test
    void earlierResponseConfirmsARead() throws Exception {
        BUGS.assertFound(
                PlantedBug.inCore(
                        "the response to a follower's earlier request confirms its later reads",
                        "FollowerReads",
                        new Change("inFlight.headMap(requestId + 1)", "inFlight")),
                Linearizability.class);
    }

    @Test
    void localReads() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "linearizable reads are served from the member's own state",
                        "store/ReplicatedStore",
                        new Change(
                                "? options.linearizable : wanted", "? Consistency.LOCAL : wanted")),
                Linearizability.class);
    }

    @Test
    void retriedWrite() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a write without a session is retried when the leader is lost",
                        "request/RetryingRequest",
                        new Change("LEADER_LOST -> kind != Kind.WRITE;", "LEADER_LOST -> true;")),
                Linearizability.class);
    }

    @Test
    void hiddenDoubtOfAMember() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member reports a write with an unknown outcome as not applied",
                        "request/RequestFailure",
                        new Change(
                                "? Outcome.UNKNOWN : Outcome.NOT_APPLIED",
                                "? Outcome.NOT_APPLIED : Outcome.NOT_APPLIED")),
                Linearizability.class);
    }

    @Test
    void readOfAnEmptyStore() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member serves reads before it has caught up",
                        "store/CatchUp",
                        new Change("return wasCurrent;", "return true;")),
                NoObsoleteReads.class);
    }

    @Test
    void evictedSession() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a write is applied again after its evicted session was opened again",
                        "raft/raft/src/main/java/io/balsa/raft/node/session/SessionTable.java",
                        new Change("serial.seenRevision() < before.revision()", "false")),
                ExactlyOnce.class);
    }

    @Test
    void hiddenDoubtOfTheClient() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "the client forgets that an earlier attempt may have been applied",
                        CLIENT + "RetryingCall.java",
                        new Change("mayHaveBeenApplied |= failure.mayHaveBeenApplied();", "")),
                ExactlyOnce.class);
    }

    @Test
    void compactionGoesTooFar() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a compaction discards the revision that it should keep",
                        STORE + "mvcc/ReadView.java",
                        new Change(
                                "query.revision() < compactedRevision",
                                "query.revision() <= compactedRevision")),
                HistoryLastsUntilCompacted.class);
    }

    @Test
    void ignoredQuota() throws Exception {
        BugSearch.with(WorkloadKind.ALARMS)
                .assertFound(
                        PlantedBug.inFile(
                                "the quota counts keys instead of bytes",
                                STORE + "StoreSpace.java",
                                new Change(
                                        "Math.max(sizeBytes(),", "Math.max(store.latest().size(),"),
                                new Change("sizeBytes() + bytes >=", "store.latest().size() >=")),
                        NoSpaceIsEnforced.class);
    }

    @Test
    void anonymousAlarm() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "alarms are changed anonymously, which fails with authentication enabled",
                        ETCD + "EtcdMaintenance.java",
                        new Change(
                                "store.execute(call, command)",
                                "store.executeInTerm(command, store.state().term())")),
                NoSpaceIsEnforced.class);
    }

    @Test
    void needlessDoubt() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a timeout does not wait for the rejection of a retry",
                        "request/RetryingRequest",
                        new Change("deadlines.now() + LAST_RETRY_NANOS", "deadlines.now()")),
                NoNeedlessDoubt.class);
    }
}
