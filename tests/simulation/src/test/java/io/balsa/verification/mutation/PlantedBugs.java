package io.balsa.verification.mutation;

import static io.balsa.verification.mutation.BugSearch.in;
import static io.balsa.verification.mutation.BugSearch.with;
import static io.balsa.verification.mutation.PlantedBug.inCore;
import static io.balsa.verification.mutation.PlantedBug.inFeature;
import static io.balsa.verification.mutation.PlantedBug.inFile;
import static io.balsa.verification.mutation.PlantedBug.inHost;
import static io.balsa.verification.mutation.PlantedBug.inKernel;
import static io.balsa.verification.mutation.PlantedBug.inStore;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.fault.ServerFault;
import io.balsa.simulator.property.access.ChangesAreAudited;
import io.balsa.simulator.property.access.NoChangeWithoutPermission;
import io.balsa.simulator.property.access.NoResponseWithoutPermission;
import io.balsa.simulator.property.autopilot.OnlyOneCluster;
import io.balsa.simulator.property.backup.BackupsEqualTheStore;
import io.balsa.simulator.property.backup.RestorePointsEqualTheStore;
import io.balsa.simulator.property.keys.ExactlyOnce;
import io.balsa.simulator.property.keys.HistoryLastsUntilCompacted;
import io.balsa.simulator.property.keys.Linearizability;
import io.balsa.simulator.property.lease.KeysVanishWithTheirLease;
import io.balsa.simulator.property.lease.NoLeaseExpiresEarly;
import io.balsa.simulator.property.lock.MutualExclusion;
import io.balsa.simulator.property.operator.HealthChecksAreTruthful;
import io.balsa.simulator.property.operator.VersionWaitsForAllMembers;
import io.balsa.simulator.property.recipe.HoldersKnow;
import io.balsa.simulator.property.recovery.HealsOrNamesTheCommand;
import io.balsa.simulator.property.recovery.LastCopiesStay;
import io.balsa.simulator.property.recovery.OneHistoryServes;
import io.balsa.simulator.property.storage.FilesSurviveCrashes;
import io.balsa.simulator.property.storage.NoDamageIsServed;
import io.balsa.simulator.property.storage.SlowDisksAreInvisible;
import io.balsa.simulator.property.watch.WatchesAreBookmarkable;
import io.balsa.simulator.property.watch.WatchesAreOrdered;
import io.balsa.simulator.property.watch.WatchesAreReliable;
import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import java.util.stream.Stream;

/// One bug for each important property, with the simulation that must find it. Every change to the
/// code around a bug has to adapt it, so a property gets no second one.
final class PlantedBugs {
    static final PlantedBug OLDER_LOG_IS_ELECTED =
            inCore(
                    "a candidate with an older log is elected",
                    "Election",
                    new Change(
                            "return lastEntry.compareTo(state.log().lastEntry()) >= 0",
                            "return true"));

    static final PlantedBug VOTE_IS_NOT_DURABLE =
            inCore(
                    "a vote is sent before it is durable",
                    "Outbox",
                    new Change("if (!ballotIsDurable) {", "if (false) {"));

    static final PlantedBug READ_WITHOUT_QUORUM =
            inCore(
                    "a read is served without a quorum",
                    "LeaderReads",
                    new Change(
                            "!waiting.isEmpty() && waiting.getFirst().stamp() <= confirmedStamp",
                            "!waiting.isEmpty()"));

    static final PlantedBug NO_JOINT_MEMBERSHIP =
            inCore(
                    "voters change without a joint membership",
                    "Reconfiguration",
                    new Change(": current.jointWith(target)", ": target"));

    private static final String LIBRARY = "raft/raft/src/main/java/io/balsa/raft/";

    /// @param property the one that the bug violates; empty for any
    record Case(BugSearch search, String property, PlantedBug bug) {
        Case(BugSearch search, Class<?> property, PlantedBug bug) {
            this(search, property.getSimpleName(), bug);
        }

        @Override
        public String toString() {
            return bug.name();
        }
    }

    private PlantedBugs() {}

    static Stream<Case> all() {
        return Stream.of(
                        inTheProtocol(),
                        inTheLibrary(),
                        inKeys(),
                        inWatches(),
                        inLeasesAndLocks(),
                        inAccessControl(),
                        inStorage(),
                        inBackups(),
                        inOperations())
                .flatMap(cases -> cases);
    }

    private static Stream<Case> inTheProtocol() {
        return Stream.of(
                        OLDER_LOG_IS_ELECTED,
                        VOTE_IS_NOT_DURABLE,
                        READ_WITHOUT_QUORUM,
                        NO_JOINT_MEMBERSHIP,
                        inCore(
                                "a member votes twice in a term",
                                "Ballot",
                                new Change(
                                        "votedFor == null || votedFor.equals(candidate)", "true")),
                        inCore(
                                "entries of earlier terms are committed by counting replicas",
                                "LeaderState",
                                new Change("reached >= firstIndexOfTerm", "reached > 0")),
                        inCore(
                                "entries are acknowledged before they are durable",
                                "Outbox",
                                new Change(
                                        " && message.matched() <= state.durability().index()", "")),
                        inCore(
                                "a follower keeps entries that conflict with its leader",
                                "CoreState",
                                new Change(
                                        "            truncateAfter(difference - 1);\n", "return;")),
                        inCore(
                                "a lease outlives a leadership transfer",
                                "LeaderReads",
                                new Change("&& !leaderState.mayHaveTransferred()", "")),
                        inCore(
                                "an empty member is trusted immediately",
                                "Ballot",
                                new Change(
                                        "new Ballot(0, null, true)", "new Ballot(0, null, false)")))
                .map(bug -> new Case(in(Simulator.GROUP), "", bug));
    }

    private static Stream<Case> inTheLibrary() {
        return Stream.of(
                new Case(
                        in(Simulator.STATE_FILES),
                        "",
                        inFile(
                                "a snapshot is installed before its files are durable",
                                LIBRARY + "node/snapshot/Download.java",
                                new Change(
                                        "target.finish();",
                                        "if (file.name().startsWith(\"/\")) target.finish();"))),
                new Case(
                        in(Simulator.HOSTS),
                        "Liveness",
                        inHost(
                                "a follower sleeps through the failure of its leader's host",
                                "Quiescence",
                                new Change("&& before.isLive(leader)", "&& !isQuiescent"))));
    }

    private static Stream<Case> inKeys() {
        var search = with(WorkloadKind.KEYS, WorkloadKind.IDEMPOTENT_WRITES);
        return Stream.of(
                new Case(
                        search,
                        Linearizability.class,
                        inKernel(
                                "linearizable reads are served from the member's own state",
                                "store/ReplicatedStore",
                                new Change(
                                        "? options.linearizable : wanted",
                                        "? Consistency.LOCAL : wanted"))),
                new Case(
                        search,
                        ExactlyOnce.class,
                        inFile(
                                "a write is applied again after its evicted session was reopened",
                                LIBRARY + "spi/SessionTable.java",
                                new Change("request.seenRevision() < before.revision()", "false"))),
                new Case(
                        search,
                        HistoryLastsUntilCompacted.class,
                        inStore(
                                "a compaction discards the revision that it should keep",
                                "mvcc/ReadView",
                                new Change(
                                        "query.revision() < compactedRevision",
                                        "query.revision() <= compactedRevision"))));
    }

    private static Stream<Case> inWatches() {
        var search = with(WorkloadKind.WATCHES);
        return Stream.of(
                new Case(
                        search,
                        WatchesAreReliable.class,
                        inKernel(
                                "a watch skips compacted revisions",
                                "watch/GroupReader",
                                new Change(
                                        "if (watcher.next < revision) {",
                                        "watcher.next = Math.max(watcher.next, revision);"
                                                + " if (false) {"))),
                new Case(
                        search,
                        WatchesAreOrdered.class,
                        inKernel(
                                "events are sent in the order of their keys",
                                "watch/EventDelivery",
                                new Change(
                                        "some.sort(Comparator.comparingInt(WatchEvent::position));",
                                        ""))),
                new Case(
                        search,
                        WatchesAreBookmarkable.class,
                        inKernel(
                                "a progress notification overtakes watches that are behind",
                                "watch/WatchStream",
                                new Change(
                                        "wantedRevision == 0 || behind > 0",
                                        "wantedRevision == 0"))));
    }

    private static Stream<Case> inLeasesAndLocks() {
        return Stream.of(
                new Case(
                        with(WorkloadKind.LEASES),
                        NoLeaseExpiresEarly.class,
                        inStore(
                                "an expiry takes effect although a renewal precedes it in the log",
                                "lease/LeaseCommands",
                                new Change(" || lease.renewals() != time.renewals()", ""))),
                new Case(
                        with(WorkloadKind.LEASES),
                        KeysVanishWithTheirLease.class,
                        inStore(
                                "a key that leaves one lease is not attached to the next",
                                "lease/LeaseTable",
                                new Change(
                                        "if (joined != null) {",
                                        "if (joined != null && left == null) {"))),
                new Case(
                        with(WorkloadKind.LOCKS, WorkloadKind.ELECTIONS),
                        MutualExclusion.class,
                        inKernel(
                                "cancelling its other request deletes the key of a holder",
                                "lock/LockAttempt",
                                new Change(
                                        "last.getFirst().modRevision() == modRevision", "true"))),
                new Case(
                        with(WorkloadKind.RECIPES),
                        HoldersKnow.class,
                        inFile(
                                "a holder keeps its lock until a member says that it has expired",
                                "client/src/main/java/io/balsa/client/KeptLease.java",
                                new Change("now - renewedAt < lostAge()", "true"))));
    }

    private static Stream<Case> inAccessControl() {
        var search = with(WorkloadKind.USERS);
        return Stream.of(
                new Case(
                        search,
                        NoResponseWithoutPermission.class,
                        inKernel(
                                "a member authorizes requests before it has caught up",
                                "pipeline/AccessControl",
                                new Change("return store.hasCaughtUp()", "return true"))),
                new Case(
                        search,
                        NoChangeWithoutPermission.class,
                        inStore(
                                "the failure branch of a transaction needs no permission",
                                "command/Authorization",
                                new Change("&& permitsAll(user, failure)", ""))),
                new Case(
                        search,
                        ChangesAreAudited.class,
                        inKernel(
                                "the audit log treats a backup as an ordinary read",
                                "snapshot/SnapshotRequests",
                                new Change("AuditEvent.change(", "AuditEvent.read("))));
    }

    private static Stream<Case> inStorage() {
        return Stream.of(
                new Case(
                        in(Simulator.SERVER),
                        FilesSurviveCrashes.class,
                        inStore(
                                "a snapshot does not fsync the revision files",
                                "snapshot/IndexView",
                                new Change("upkeep.sync();", ""))),
                new Case(
                        with(ServerFault.BIT_ROT),
                        NoDamageIsServed.class,
                        inStore(
                                "a value is returned unverified",
                                "files/ChangeReader",
                                new Change("verifyValue();\n        target.put", "target.put"))),
                new Case(
                        in(Simulator.SERVER),
                        SlowDisksAreInvisible.class,
                        inCore(
                                "a member applies only what its disk has",
                                "Outbox",
                                new Change(" || state.runsAhead()", ""))));
    }

    private static Stream<Case> inBackups() {
        var next = "\n            unsent = null;";
        return Stream.of(
                new Case(
                        in(Simulator.BACKUP),
                        RestorePointsEqualTheStore.class,
                        inFeature(
                                "the failure of an upload is ignored",
                                "backup/ChangeUploader",
                                new Change(
                                        "timeline.put(object);" + next,
                                        "try { timeline.put(object); } catch (IOException _) {}"
                                                + next))),
                new Case(
                        with(WorkloadKind.BACKUPS),
                        BackupsEqualTheStore.class,
                        inKernel(
                                "a backup omits the first lease",
                                "snapshot/SnapshotWriter",
                                new Change(
                                        "var lease : inOrder",
                                        "var lease : inOrder.stream().skip(1).toList()"))));
    }

    private static Stream<Case> inOperations() {
        var operator = with(WorkloadKind.MEMBERSHIP, WorkloadKind.UPGRADE);
        return Stream.of(
                new Case(
                        in(Simulator.RECOVERY),
                        LastCopiesStay.class,
                        inKernel(
                                "a damaged member deletes its values, to get them from the others",
                                "lifecycle/OpenDirectory",
                                new Change(
                                        "var isBlank =",
                                        """
                                        if (content.damage() != null) {
                                            for (var name : storage.revisions().list()) {
                                                storage.revisions().delete(name);
                                            }
                                        }
                                        var isBlank =\
                                        """))),
                new Case(
                        in(Simulator.RECOVERY),
                        HealsOrNamesTheCommand.class,
                        inFile(
                                "a damaged member gives up its data as soon as it has asked",
                                LIBRARY + "log/repair/RecoveryRules.java",
                                new Change("peers.stream().anyMatch(this::isSource)", "true"))),
                new Case(
                        in(Simulator.RECOVERY),
                        OneHistoryServes.class,
                        inKernel(
                                "a cluster does not yield to the one that was forced from it",
                                "lifecycle/RunningMemberRules",
                                new Change("!isSuperseded && !isSucceeded", "!isSuperseded"))),
                new Case(
                        in(Simulator.AUTOPILOT),
                        OnlyOneCluster.class,
                        inKernel(
                                "an address that does not respond counts as empty",
                                "lifecycle/EmptyDirectoryRules",
                                new Change("!survey.isComplete()", "false"))),
                new Case(
                        operator,
                        VersionWaitsForAllMembers.class,
                        inFile(
                                "the previous version counts as new enough",
                                LIBRARY + "node/version/VersionGate.java",
                                new Change("Version() >= version)", "Version() >= version - 1)"))),
                new Case(
                        operator,
                        HealthChecksAreTruthful.class,
                        inKernel(
                                "a local read proves readiness",
                                "health/ReadinessProbe",
                                new Change("store.confirm(TIMEOUT)", "store.freeCompacted()"))));
    }
}
