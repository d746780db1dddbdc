package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.recipe.AddsCountOnce;
import io.balsa.simulator.property.recipe.BarriersHold;
import io.balsa.simulator.property.recipe.CachesAreExact;
import io.balsa.simulator.property.recipe.CachesMoveOn;
import io.balsa.simulator.property.recipe.CurrentViewsAreFresh;
import io.balsa.simulator.property.recipe.HoldersAreAlone;
import io.balsa.simulator.property.recipe.HoldersCanWrite;
import io.balsa.simulator.property.recipe.HoldersKnow;
import io.balsa.simulator.property.recipe.InstancesKeepTheirLease;
import io.balsa.simulator.property.recipe.OneHolderWrites;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each promise of the Java client's recipes finds a bug that breaks it.
@Tag("nightly")
class RecipeBugsTest {
    private static final BugSearch BUGS = BugSearch.with(WorkloadKind.RECIPES);

    private static final String TOKEN = "keys, createRevision, lease,";

    private static PlantedBug inClient(String name, String type, Change change) {
        return PlantedBug.inFile(
                name, "client/src/main/java/io/balsa/client/" + type + ".java", change);
    }

    @Test
    void equalTokens() throws Exception {
        BUGS.assertFound(
                inClient(
                        "the fencing token is the version of the key, which is always 1",
                        "recipes/Acquisition",
                        new Change(TOKEN, "keys, 1, lease,")),
                OneHolderWrites.class);
    }

    @Test
    void unorderedTokens() throws Exception {
        BUGS.assertFound(
                inClient(
                        "the fencing token is the id of the lease",
                        "recipes/Acquisition",
                        new Change(TOKEN, "keys, lease.id(), lease,")),
                HoldersCanWrite.class);
    }

    @Test
    void ignoredClock() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a holder keeps its lock until a member says that it has expired",
                        "KeptLease",
                        new Change("now - renewedAt < lostAge()", "true")),
                HoldersKnow.class);
    }

    @Test
    void oneHolderTooMany() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a queue admits one holder too many",
                        "recipes/Acquisition",
                        new Change("ahead.size() >= request", "ahead.size() > request")),
                HoldersAreAlone.class);
    }

    @Test
    void unwatchedKey() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a holder ignores the deletion of its key",
                        "recipes/KeyGuard",
                        new Change(
                                "for (var change : changes.changes()) {",
                                "for (var change : changes.changes().subList(0, 0)) {")),
                EveryoneIsServed.class);
    }

    @Test
    void nestedNames() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a waiter waits for every key under the name",
                        "recipes/Queue",
                        new Change(".filter(this::contains)", "")),
                EveryoneIsServed.class);
    }

    @Test
    void fatalListener() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a listener that has thrown is not called again",
                        "call/Listeners",
                        new Change(
                                "call(runtime, this::deliver, state);",
                                "try { deliver(state); } catch (Exception e) { return; }")),
                EveryoneIsServed.class);
    }

    @Test
    void retryOutsideTheSession() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a write is retried without its session",
                        "call/RetryingCall",
                        new Change(
                                "var once = request.once();",
                                "var once = failureCount == 0 ? request.once() : null;")),
                AddsCountOnce.class);
    }

    @Test
    void staleBarrier() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a waiter reads the barrier from a member's local state",
                        "recipes/DistributedBarrier",
                        new Change(
                                "RangeQuery.of(KeyRange.of(name))",
                                "RangeQuery.of(KeyRange.of(name))"
                                        + ".with(io.balsa.client.Consistency.LOCAL)")),
                BarriersHold.class);
    }

    @Test
    void hiddenCompaction() throws Exception {
        BUGS.assertFound(WatchBugsTest.HIDDEN_COMPACTION, CachesAreExact.class);
    }

    @Test
    void earlyEndOfAWait() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a wait for a revision ends one revision early",
                        "recipes/CachedPrefix",
                        new Change(
                                "if (this.revision >= revision)",
                                "if (this.revision + 1 >= revision)")),
                CachesMoveOn.class);
    }

    @Test
    void silentlyStaleCache() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a cache is current as long as its watch has not ended",
                        "recipes/CachedPrefix",
                        new Change("!hasEnded && isRecent(currentAt)", "!hasEnded")),
                CurrentViewsAreFresh.class);
    }

    @Test
    void hiddenProgress() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a cache ignores progress notifications",
                        "recipes/CachedPrefix",
                        new Change(
                                "apply(changes);",
                                "if (!changes.changes().isEmpty()) apply(changes);")),
                EveryoneIsServed.class);
    }

    @Test
    void watchThatEndsWhenAuthenticationIsEnabled() throws Exception {
        BUGS.assertFound(
                inClient(
                        "a client does not log in once authentication is enabled",
                        "call/LoginInterceptor",
                        new Change(
                                "error != null && error.endsWith(GrpcFailures.NO_TOKEN)", "false")),
                EveryoneIsServed.class);
    }

    @Test
    void lateRegistration() throws Exception {
        BUGS.assertFound(
                inClient(
                        "an instance registers again while a failed put may still arrive",
                        "recipes/Registration",
                        new Change("abandonedLease = fresh;", "")),
                InstancesKeepTheirLease.class);
    }
}
