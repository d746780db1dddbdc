package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.watch.JavaWatchesAreReliable;
import io.balsa.simulator.property.watch.WatchesAreAtomic;
import io.balsa.simulator.property.watch.WatchesAreBookmarkable;
import io.balsa.simulator.property.watch.WatchesAreOrdered;
import io.balsa.simulator.property.watch.WatchesAreReliable;
import io.balsa.simulator.property.watch.WatchesAreResumable;
import io.balsa.simulator.property.watch.WatchesAreUnique;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each guarantee of watches finds a bug that violates it.
@Tag("nightly")
class WatchBugsTest {
    private static final BugSearch BUGS = BugSearch.with(WorkloadKind.WATCHES);

    static final PlantedBug HIDDEN_COMPACTION =
            PlantedBug.inService(
                    "a watch skips compacted revisions",
                    "watch/EventDispatcher",
                    new Change(
                            "if (watcher.next < revision) {",
                            "watcher.next = Math.max(watcher.next, revision);" + " if (false) {"));

    @Test
    void eventsInKeyOrder() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "events are sent in the order of their keys",
                        "watch/EventDelivery",
                        new Change(
                                "some.sort(Comparator.comparingInt(WatchEvent::position));", "")),
                WatchesAreOrdered.class);
    }

    @Test
    void eventsSentAgain() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a paused watch forgets how far it has come",
                        "watch/WatcherGroup",
                        new Change("watcher.next = Math.max(watcher.next, next);", "")),
                WatchesAreUnique.class);
    }

    @Test
    void hiddenCompaction() throws Exception {
        BUGS.assertFound(HIDDEN_COMPACTION, WatchesAreReliable.class);
    }

    @Test
    void progressOfARejectedWatch() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "the Java client takes a stream's progress for that of a rejected watch",
                        "client/src/main/java/io/balsa/client/watch/WatchConnection.java",
                        new Change("if (watcher != null && watcher.id != NO_ID) {", "if (true) {")),
                JavaWatchesAreReliable.class);
    }

    @Test
    void eventsBeforeARewoundWatch() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "the Java client delivers events from before the start of a watch",
                        "client/src/main/java/io/balsa/client/watch/WatchConnection.java",
                        new Change(
                                "this.neededRevision = watch.next();", "this.neededRevision = 0;")),
                JavaWatchesAreReliable.class);
    }

    @Test
    void splitRevision() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "responses are fragmented for clients that have not allowed it",
                        "server/app/src/main/java/io/balsa/server/api/etcd/WatchResponses.java",
                        new Change("options.fragments() && whole.size()", "whole.size()"),
                        new Change(
                                "this.fragmentBytesMax = fragmentBytesMax;",
                                "this.fragmentBytesMax = 100;")),
                WatchesAreAtomic.class);
    }

    @Test
    void earlyStart() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member that lags starts a watch at its own revision",
                        "watch/WatchStream",
                        new Change(
                                "revision + 1 : options.startRevision();",
                                "revision + 1 : Math.min(revision + 1, options.startRevision());")),
                WatchesAreResumable.class);
    }

    @Test
    void earlyProgress() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a progress notification overtakes watches that are behind",
                        "watch/WatchStream",
                        new Change("wantedRevision == 0 || behind > 0", "wantedRevision == 0")),
                WatchesAreBookmarkable.class);
    }

    @Test
    void lostWakeUp() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "paused watches stay paused when their client is ready again",
                        "watch/WatchStream",
                        new Change("hub.submit(owner, once(this::catchUp));", "")),
                EveryoneIsServed.class);
    }
}
