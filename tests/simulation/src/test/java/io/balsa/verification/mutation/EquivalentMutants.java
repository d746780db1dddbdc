package io.balsa.verification.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/// Mutants that no test can kill because they behave exactly like the core, each with the reason. A
/// mutant that is only slower or less useful does not belong here.
final class EquivalentMutants {
    private static final Path FILE = Path.of("src/test/resources/equivalent-mutants.txt");

    private EquivalentMutants() {}

    /// The reason for each: the name at the beginning of a line, the reason indented below.
    static SortedMap<String, String> read() throws IOException {
        var arguments = new TreeMap<String, String>();
        var name = "";
        for (var line : Files.readAllLines(FILE)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (line.startsWith(" ")) {
                arguments.merge(name, line.strip(), (before, more) -> before + " " + more);
            } else {
                name = line;
                arguments.put(name, "");
            }
        }
        arguments.forEach((mutant, argument) -> {
            if (argument.isEmpty()) {
                throw new IllegalStateException(
                        "no reason is given for this equivalent mutant: " + mutant);
            }
        });
        return arguments;
    }
}
