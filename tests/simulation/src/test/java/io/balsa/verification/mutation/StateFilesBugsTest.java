package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.simulation.Simulation;
import io.balsa.raft.testkit.simulation.SystemUnderTest;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/// Tests the simulation of a state machine with files: it must find each planted bug.
@Tag("nightly")
class StateFilesBugsTest {
    private static final int SEEDS_MAX = 300;
    private static final int SEEDS_WITHOUT_BUG = 5;

    /// Whether a seed finds a violation in the copy of Balsa that this class was loaded with.
    public static final class Finder implements LongPredicate {
        @Override
        public boolean test(long seed) {
            return Simulation.run(seed, SystemUnderTest.registersInFiles()).violation() != null;
        }
    }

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
        assertThat(LongStream.rangeClosed(1, SEEDS_MAX).anyMatch(finder(bug)))
                .as("found by one of %d seeds", SEEDS_MAX)
                .isTrue();
    }

    @Test
    void findsNothingWhereNothingIsWrong() throws Exception {
        var finder = finder(bug("nothing", "FileReceiver"));

        assertThat(LongStream.rangeClosed(1, SEEDS_WITHOUT_BUG).filter(finder)).isEmpty();
    }

    private static LongPredicate finder(PlantedBug bug) throws Exception {
        var type = PatchedClassLoader.of(bug).loadClass(Finder.class.getName());
        return (LongPredicate) type.getDeclaredConstructor().newInstance();
    }
}
