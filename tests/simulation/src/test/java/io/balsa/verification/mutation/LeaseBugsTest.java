package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.lease.KeysVanishWithTheirLease;
import io.balsa.simulator.property.lease.NoLeaseExpiresEarly;
import io.balsa.simulator.property.lease.NoLeaseOutlivesItsTtl;
import io.balsa.simulator.property.lease.OutagesDoNotExpireLeases;
import io.balsa.simulator.property.lease.RemainingTtlCountsDown;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation of the whole server finds bugs that are planted in leases.
@Tag("nightly")
class LeaseBugsTest {
    private static final BugSearch BUGS = BugSearch.with(WorkloadKind.LEASES);

    @Test
    void findsAnExpiryThatIgnoresARenewal() throws Exception {
        BUGS.assertFound(
                inStore(
                        "an expiry takes effect although a renewal precedes it in the log",
                        "LeaseCommands",
                        new Change(" || lease.renewals() != time.renewals()", "")),
                NoLeaseExpiresEarly.class);
    }

    @Test
    void findsElectionsThatRenewLeases() throws Exception {
        BUGS.assertFound(
                inStore(
                        "a new leader gives all leases their full TTL",
                        "LeaseClock",
                        new Change("now + left + grace", "now + ttl")),
                NoLeaseOutlivesItsTtl.class);
    }

    @Test
    void findsAnOutageThatCountsAgainstLeases() throws Exception {
        BUGS.assertFound(
                inStore(
                        "the time without a leader counts against leases",
                        "LeaseClock",
                        new Change("Duration.ofMillis(gap)", "Duration.ZERO")),
                OutagesDoNotExpireLeases.class);
    }

    @Test
    void findsAPauseThatCountsAgainstLeases() throws Exception {
        BUGS.assertFound(
                inStore(
                        "an outage counts against leases unless it ends with an election",
                        "LeaseClock",
                        new Change("gap >= outageMillisMin || ", "")),
                OutagesDoNotExpireLeases.class);
    }

    @Test
    void findsAKeyThatDoesNotMoveToItsNewLease() throws Exception {
        BUGS.assertFound(
                inStore(
                        "a key that leaves one lease is not attached to the next",
                        "LeaseTable",
                        new Change(
                                "if (joined != null) {", "if (joined != null && left == null) {")),
                KeysVanishWithTheirLease.class);
    }

    @Test
    void findsALeaseThatEndsBeforeItsLastKey() throws Exception {
        BUGS.assertFound(
                inStore(
                        "a lease with too many keys is removed in the first step",
                        "LeaseCommands",
                        new Change("leases.nextKey(lease.id(), Bytes.EMPTY) == null", "true")),
                KeysVanishWithTheirLease.class);
    }

    @Test
    void findsASnapshotThatRenewsLeases() throws Exception {
        BUGS.assertFound(
                inStore(
                        "installing a snapshot gives all leases their full TTL",
                        "LeaseClock",
                        new Change("known != null ? known : new Expiry", "new Expiry")),
                RemainingTtlCountsDown.class);
    }

    @Test
    void findsAnExpiryThatIsRetriedLate() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "an expiry whose proposal has failed is retried only after two seconds",
                        "lease/LeaseExpiryTask",
                        new Change("leases.onFailed(due);", "")),
                NoLeaseOutlivesItsTtl.class);
    }

    private static PlantedBug inStore(String name, String type, Change change) {
        var file = "server/store/src/main/java/io/balsa/kv/store/lease/" + type + ".java";
        return PlantedBug.inFile(name, file, change);
    }
}
