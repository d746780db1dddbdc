package io.balsa.verification.mutation;

import io.balsa.simulator.property.recovery.HealsOrNamesTheCommand;
import io.balsa.simulator.property.recovery.LastCopiesStay;
import io.balsa.simulator.property.recovery.LostWritesAreReported;
import io.balsa.simulator.property.recovery.OneHistoryServes;
import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation of damage to all members finds bugs that are planted in the recovery.
@Tag("nightly")
class RecoveryBugsTest {
    private static final BugSearch BUGS = BugSearch.in(Simulator.RECOVERY);

    @Test
    void findsARepairThatWaitsForNoSource() throws Exception {
        BUGS.assertFound(
                inRules(
                        "a damaged member gives up its data as soon as it has asked",
                        new Change(
                                "anyMatch(other -> isSource(other, disk, damage))",
                                "count() >= 0")),
                LastCopiesStay.class);
    }

    @Test
    void findsAMemberThatListensBeforeItHasComparedHistories() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "any leader may replace the data of a member that starts",
                        "health/ReportTransport",
                        new Change(
                                "var admits = filter;",
                                "Predicate<PeerMessage> admits = _ -> true;")));
    }

    @Test
    void findsALogThatTakesNoEntriesFromOthers() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a damaged log is restored only from its own remains",
                        "lifecycle/LogPlan",
                        new Change("offers.addAll(spans(other, other.getPeerAddress()))", "{}")),
                HealsOrNamesTheCommand.class);
    }

    @Test
    void findsAPredecessorThatGoesOn() throws Exception {
        BUGS.assertFound(
                inRules(
                        "a cluster does not yield to the one that was forced from it",
                        new Change("!isSuperseded && !isSucceeded", "!isSuperseded")),
                OneHistoryServes.class);
    }

    @Test
    void findsALossThatIsNotReported() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member raises no alarm for the other history of another",
                        "lifecycle/Supervisor",
                        new Change("requireNonNull(running).log.reportLoss(other, reason);", "")),
                LostWritesAreReported.class);
    }

    @Test
    void findsTwoLeadersOfOneTermThatPassForOne() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "histories are compared by terms and indexes alone",
                        "lifecycle/GuardedLog",
                        new Change("entry.leadership()", "0")));
    }

    @Test
    void findsARepairThatGivesUpWhatAnotherMemberHas() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a record counts as lost although a member could not be asked",
                        "server/store/src/main/java/io/balsa/kv/store/files/Rebuild.java",
                        new Change("&& problems.isEmpty()", "")),
                HealsOrNamesTheCommand.class);
    }

    @Test
    void findsNothingWhereNothingIsWrong() throws Exception {
        BUGS.assertFindsNothingWithoutABug();
    }

    private static PlantedBug inRules(String name, Change change) {
        return PlantedBug.inService(name, "lifecycle/Rules", change);
    }
}
