package io.balsa.verification.mutation;

import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.autopilot.LearnersStabilize;
import io.balsa.simulator.property.autopilot.NamesAreUnique;
import io.balsa.simulator.property.autopilot.OnlyOneCluster;
import io.balsa.simulator.property.autopilot.RemovalsAreJustified;
import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation finds bugs in the creation and the repair of a cluster.
@Tag("nightly")
class AutopilotBugsTest {
    private static final BugSearch BUGS = BugSearch.in(Simulator.AUTOPILOT);

    private static void assertFound(String what, String file, Change change, Class<?> property)
            throws Exception {
        BUGS.assertFound(PlantedBug.inService(what, file, change), property);
    }

    @Test
    void theExpectedNumberIsEnoughForANewCluster() throws Exception {
        assertFound(
                "an address that does not respond counts as empty",
                "lifecycle/Rules",
                new Change("!survey.isComplete()", "false"),
                OnlyOneCluster.class);
    }

    @Test
    void aLoneInitialMemberLetsItsClusterGrow() throws Exception {
        assertFound(
                "an initial member that lists only itself admits members",
                "lifecycle/Intent",
                new Change("discovery.expectedVoters == 1", "discovery.expectedVoters < 0"),
                EveryoneIsServed.class);
    }

    @Test
    void deadMembersAreRemovedBelowTheMinimum() throws Exception {
        assertFound(
                "the minimum of voters is one too low",
                "autopilot/Autopilot",
                new Change("> settings.votersMin()", ">= settings.votersMin()"),
                RemovalsAreJustified.class);
    }

    @Test
    void aNameIsGivenTwice() throws Exception {
        assertFound(
                "only the address identifies a former self",
                "join/JoinCheck",
                new Change("else if (hasName(id))", "else if (false)"),
                NamesAreUnique.class);
    }

    @Test
    void aLearnerIsPromotedAtOnce() throws Exception {
        BUGS.assertFound(
                PlantedBug.inCore(
                        "a learner is promoted at once",
                        "LearnerCatchUp",
                        new Change("state.now()) > since", "state.now()) > state.now()")),
                LearnersStabilize.class);
    }

    @Test
    void anOlderCopyStaysIsolated() throws Exception {
        assertFound(
                "the leader readmits no member",
                "autopilot/Autopilot",
                new Change("allowNextRevert(id, true)", "allowNextRevert(id, false)"),
                EveryoneIsServed.class);
    }
}
