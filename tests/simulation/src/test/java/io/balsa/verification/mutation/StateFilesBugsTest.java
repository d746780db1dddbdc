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
                        new Change("!files.hasFilesOf(chunk.term(), chunk.id())", "false")),
                bug(
                        "a snapshot is installed before its files are durable",
                        "IncomingFiles",
                        new Change("target.files().finish();", "")),
                bug(
                        "the files of an earlier snapshot count for a later one",
                        "FileReceiver",
                        new Change("&& snapshot.equals(incoming.offer().snapshot())", "")),
                bug(
                        "a chunk after a gap is written",
                        "IncomingFiles",
                        new Change("chunk.position() > position || ", "")),
                bug(
                        "two transfers of files are open at once",
                        "FileReceiver",
                        new Change("close();\n            incoming = new", "incoming = new")));
    }

    private static PlantedBug bug(String name, String type, Change... changes) {
        var file = "raft/node/src/main/java/io/balsa/raft/node/snapshot/" + type + ".java";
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
