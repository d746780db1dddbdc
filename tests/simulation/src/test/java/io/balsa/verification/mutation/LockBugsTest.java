package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.BudgetsReturnToZero;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.lock.FencingTokensGrow;
import io.balsa.simulator.property.lock.LocksAreGrantedInOrder;
import io.balsa.simulator.property.lock.MutualExclusion;
import io.balsa.simulator.property.lock.ObserversSeeTrueLeaders;
import io.balsa.simulator.property.lock.WaitersKeepTheirPlace;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation of the whole server finds bugs that are planted in locks and elections.
@Tag("nightly")
class LockBugsTest {
    private static final BugSearch BUGS =
            BugSearch.with(WorkloadKind.LOCKS, WorkloadKind.ELECTIONS);

    @Test
    void findsACancellationThatReleasesTheLock() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "cancelling its other request deletes the key of a holder",
                        "lock/LockAttempt",
                        new Change("last.getFirst().modRevision() == modRevision", "true")),
                MutualExclusion.class);
    }

    @Test
    void findsAWithdrawalOfANewerRequest() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a cancelled request deletes the key that a retry has written",
                        "lock/Locks",
                        new Change("new Txn(isUnchanged,", "new Txn(List.of(),")),
                MutualExclusion.class);
    }

    @Test
    void findsAWaiterThatJumpsTheQueue() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a waiter takes any deletion of its predecessor for a release",
                        "lock/LockAttempt",
                        new Change(
                                "} else if (last.size() > 1) {",
                                "} else if (last.size() > 1 && watch == null) {")),
                LocksAreGrantedInOrder.class);
    }

    @Test
    void findsWaitersThatLoseTheirPlaceInAShutdown() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member that shuts down deletes the keys of its waiters",
                        "lock/LockAttempt",
                        new Change("isDeletedOnLeave = false;", "")),
                WaitersKeepTheirPlace.class);
    }

    @Test
    void findsWaitersThatLoseTheirPlaceInAnOverload() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a waiter leaves the queue if its member is too busy to read it",
                        "lock/Locks",
                        new Change("known.reason() == Reason.OVERLOADED", "false")),
                WaitersKeepTheirPlace.class);
    }

    @Test
    void findsATokenThatARetryRaises() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the fencing token is the mod revision of the key",
                        "lock/LockAttempt",
                        new Change("key, createRevision, lease)", "key, modRevision, lease)")),
                FencingTokensGrow.class);
    }

    @Test
    void findsAnObserverThatTakesACandidateForTheLeader() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "an observer takes every new key for the leader if it knew none",
                        "lock/ElectionObservation",
                        new Change("hasLeader && !change.isDelete()", "!change.isDelete()")),
                ObserversSeeTrueLeaders.class);
    }

    @Test
    void findsAWaiterThatIsNeverWoken() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a waiter watches its predecessor from one revision too late",
                        "lock/LockAttempt",
                        new Change("revision + 1);", "revision + 2);")),
                EveryoneIsServed.class);
    }

    @Test
    void findsACancelledWaiterThatIsLeaked() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a waiter that leaves stays in the set of waiters",
                        "lock/LockAttempt",
                        new Change("locks.removeWaiting(this);\n        if (last", "if (last")),
                BudgetsReturnToZero.class);
    }
}
