package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.operator.HealthChecksAreTruthful;
import io.balsa.simulator.property.operator.JoinersGetTheirOwnId;
import io.balsa.simulator.property.operator.MembershipChangesAsReported;
import io.balsa.simulator.property.operator.VersionWaitsForAllMembers;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation finds bugs in membership changes, upgrades and health checks.
@Tag("nightly")
class OperatorBugsTest {
    private static final BugSearch BUGS =
            BugSearch.with(WorkloadKind.MEMBERSHIP, WorkloadKind.UPGRADE);

    @Test
    void aLearnerThatWasAddedIsReportedAsRejected() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a failed wait for a new learner rejects its addition",
                        "membership/ClusterAdmin",
                        new Change("RequestFailure.afterWrite(failure)", "failure")),
                MembershipChangesAsReported.class);
    }

    @Test
    void theRemovalOfALearnerIsOnlyAcknowledged() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a removal skips learners",
                        "membership/MembershipChanges",
                        new Change("learners.add(member);", "")),
                MembershipChangesAsReported.class);
    }

    @Test
    void aJoiningMemberTakesTheIdOfAnother() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a joining member takes the id of any member that has not started",
                        "lifecycle/Rules",
                        new Change(
                                "way.own().contains(Address.parse(member.getPeerAddress()))",
                                "member.getName().isEmpty()")),
                JoinersGetTheirOwnId.class);
    }

    @Test
    void theVersionRisesWhileAMemberIsTooOld() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the previous version counts as new enough",
                        "store/ClusterVersion",
                        new Change("orElse(-1) < version", "orElse(-1) < version - 1")),
                VersionWaitsForAllMembers.class);
    }

    @Test
    void aLaggingMemberRaisesTheVersion() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member checks only the members that it knows",
                        "store/ClusterVersion",
                        new Change(
                                "store.state(), Consistency.LINEARIZABLE",
                                "store.state(), Consistency.LOCAL")),
                VersionWaitsForAllMembers.class);
    }

    @Test
    void readinessNeedsNoQuorum() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a local read proves readiness",
                        "health/ReadinessProbe",
                        new Change("store.confirm(TIMEOUT)", "store.freeCompacted()")),
                HealthChecksAreTruthful.class);
    }

    @Test
    void healthChecksPassWhileTheApplyThreadIsStuck() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the health check bypasses the apply thread",
                        "health/ApplyProbe",
                        new Change(
                                "store::confirmLocally", "() -> completedFuture(store.state())")),
                HealthChecksAreTruthful.class);
    }
}
