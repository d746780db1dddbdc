package io.balsa.verification.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// The result of each mutant, one on each line of a file. Each is written at once, so that a
/// stopped run can be continued. Also prints the lines.
final class MutantTable {
    private final Path file;
    private final List<Row> rows = new ArrayList<>();
    private int total;

    /// @param killer the test that killed it, or [MutantKiller#SURVIVES]
    record Row(double seconds, String killer, String mutant) {
        boolean isSurvivor() {
            return killer.equals(MutantKiller.SURVIVES);
        }

        /// The group of tests that the killer belongs to.
        private String kind() {
            if (killer.startsWith("trace ")) {
                return "traces";
            }
            if (killer.startsWith("-Dsim.seed")) {
                return "seeds";
            }
            if (killer.startsWith("ExhaustiveTest")) {
                return "exhaustive";
            }
            if (killer.startsWith(MutantKillerProcess.TIMED_OUT)
                    || killer.startsWith(MutantKillerProcess.NO_PROCESS)) {
                return "timeout or exit";
            }
            return isSurvivor() || killer.equals(MutantKiller.NO_MUTANT) ? killer : "tests";
        }

        private static Row parse(String line) {
            var parts = line.strip().split(" {2,}", 3);
            return new Row(Double.parseDouble(parts[0].replace(" s", "")), parts[1], parts[2]);
        }
    }

    private MutantTable(Path file) {
        this.file = file;
    }

    /// Creates a table in this file, and overwrites an older one.
    static MutantTable fresh(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, "");
        return new MutantTable(file);
    }

    /// Reads the table that an earlier run has written to this file.
    static MutantTable found(Path file) throws IOException {
        var table = new MutantTable(file);
        Files.readAllLines(file).forEach(line -> table.rows.add(Row.parse(line)));
        return table;
    }

    /// The names of the mutants in the table.
    Set<String> mutants() {
        var names = new HashSet<String>();
        rows.forEach(row -> names.add(row.mutant()));
        return names;
    }

    /// Adds to the number of expected mutants.
    void expect(int more) {
        total = rows.size() + more;
    }

    synchronized void add(Row row) throws IOException {
        rows.add(row);
        var line = "%7.1f s  %-58s  %s%n".formatted(row.seconds, row.killer, row.mutant);
        Files.writeString(file, line, StandardOpenOption.APPEND);
        System.out.printf("%4d of %d  %s", rows.size(), total, line);
    }

    List<String> survivors() {
        return rows.stream().filter(Row::isSurvivor).map(Row::mutant).toList();
    }

    /// The number of mutants, and how many each group of tests has killed.
    String summary() {
        var kinds = new TreeMap<String, Integer>();
        rows.forEach(row -> kinds.merge(row.kind(), 1, Integer::sum));
        var seconds = rows.stream().mapToDouble(Row::seconds).sum();
        return "%,d mutants, %d survive; killed by %s; %.0f s in total"
                .formatted(rows.size(), survivors().size(), kinds, seconds);
    }
}
