package io.balsa.verification.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A bug, described as changes to one source file of Balsa.
///
/// @param name what is wrong, as a sentence
/// @param file the source file, relative to the root of the repository
/// @param changes the replacements; each text must occur exactly once
record PlantedBug(String name, Path file, List<Change> changes) {
    private static final Path ROOT = Path.of("../..");

    /// Replaces `right` by `wrong`.
    record Change(String right, String wrong) {}

    static PlantedBug inCore(String name, String type, Change... changes) {
        var core = in("raft/core/src/main/java/io/balsa/raft/core", name, type, changes);
        return Files.exists(ROOT.resolve(core.file))
                ? core
                : in("raft/core/src/main/java/io/balsa/raft/model", name, type, changes);
    }

    static PlantedBug inNode(String name, String type, Change... changes) {
        return in("raft/raft/src/main/java/io/balsa/raft/node/loop", name, type, changes);
    }

    static PlantedBug inHost(String name, String type, Change... changes) {
        return in("raft/raft/src/main/java/io/balsa/raft/host", name, type, changes);
    }

    /// @param file relative to the root of the repository
    static PlantedBug inFile(String name, String file, Change... changes) {
        return new PlantedBug(name, Path.of(file), List.of(changes));
    }

    /// @param type relative to the package `io.balsa.server.kernel`, such as `lock/Locks`
    static PlantedBug inKernel(String name, String type, Change... changes) {
        return in("server/kernel/src/main/java/io/balsa/server/kernel", name, type, changes);
    }

    /// @param type relative to the package `io.balsa.server.features`
    static PlantedBug inFeature(String name, String type, Change... changes) {
        return in("server/app/src/main/java/io/balsa/server/features", name, type, changes);
    }

    /// @param type relative to the package `io.balsa.kv.store`, such as `mvcc/ReadView`
    static PlantedBug inStore(String name, String type, Change... changes) {
        return in("server/store/src/main/java/io/balsa/kv/store", name, type, changes);
    }

    private static PlantedBug in(String directory, String name, String type, Change... changes) {
        return new PlantedBug(name, Path.of(directory, type + ".java"), List.of(changes));
    }

    /// The source with the bug.
    String source() throws IOException {
        var text = Files.readString(ROOT.resolve(file));
        for (var change : changes) {
            var place = text.indexOf(change.right);
            if (place < 0 || text.indexOf(change.right, place + 1) >= 0) {
                throw new IllegalStateException(
                        "update the planted bug '%s': %s does not contain exactly one «%s»"
                                .formatted(name, file, change.right));
            }
            text = text.replace(change.right, change.wrong);
        }
        return text;
    }

    @Override
    public String toString() {
        return name;
    }
}
