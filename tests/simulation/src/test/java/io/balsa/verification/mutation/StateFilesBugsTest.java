package io.balsa.verification.mutation;

import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

/// Tests the simulation of a state machine with files: it must find each planted bug.
@Tag("nightly")
class StateFilesBugsTest {
    private static final BugSearch BUGS = BugSearch.in(Simulator.STATE_FILES);

    static List<PlantedBug> bugs() {
        return List.of(
                bug(
                        "a snapshot is installed without its files",
                        "SnapshotReceiver",
                        new Change("local.files() == null ?", "true ?")),
                bug(
                        "a snapshot is installed before its files are durable",
                        "Download",
                        new Change(
                                "target.finish();",
                                "if (file.name().startsWith(\"/\")) { target.finish(); }")),
                bug(
                        "two transfers of files are open at once",
                        "SnapshotReceiver",
                        new Change("ended.download.close();", "")));
    }

    private static PlantedBug bug(String name, String type, Change... changes) {
        var file = "raft/raft/src/main/java/io/balsa/raft/node/snapshot/" + type + ".java";
        return PlantedBug.inFile(name, file, changes);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void findsTheBug(PlantedBug bug) throws Exception {
        BUGS.assertFound(bug);
    }

    @Test
    void findsNothingWhereNothingIsWrong() throws Exception {
        BUGS.assertFindsNothingWithoutABug();
    }
}
