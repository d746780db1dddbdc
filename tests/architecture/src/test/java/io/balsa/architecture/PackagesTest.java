package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Every package says where to start reading, and takes part in the null checks.
class PackagesTest {
    private static final Pattern NOT_A_CONCEPT =
            Pattern.compile(".*/(impl|utils?|common|internal)");

    private static final long TYPES_MAX = 30;

    /// Generated code has no null annotations.
    private static final Pattern GENERATED = Pattern.compile("server/api/.*");

    @Test
    void everyPackageSaysWhatItIs() {
        assertThat(packages())
                .filteredOn(folder -> !introduction(folder).startsWith("///"))
                .isEmpty();
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(packages())
                .filteredOn(folder -> !GENERATED.matcher(folder).matches())
                .filteredOn(folder -> !introduction(folder).contains("@NullMarked"))
                .isEmpty();
    }

    @Test
    void noPackageIsNamedForNothing() {
        assertThat(packages())
                .filteredOn(folder -> NOT_A_CONCEPT.matcher(folder).matches())
                .isEmpty();
    }

    /// If this fails, the package has parts that want packages of their own. `raft-core` is flat on
    /// purpose: its types need each other's package-private members.
    @Test
    void noPackageIsTooLargeToOversee() {
        var sizes =
                SourceTree.withExtension("java").stream()
                        .filter(file -> !file.getFileName().toString().endsWith("-info.java"))
                        .map(file -> SourceTree.name(file.resolve("..").normalize()))
                        .filter(folder -> folder.contains("/src/main/java/"))
                        .filter(folder -> !folder.startsWith("raft/core/"))
                        .collect(groupingBy(folder -> folder, counting()));

        assertThat(sizes)
                .allSatisfy((_, types) -> assertThat(types).isLessThanOrEqualTo(TYPES_MAX));
    }

    /// Tests in a package of their own have an introduction. Others share that of the code that
    /// they test.
    private static String introduction(String folder) {
        return Stream.of(folder, folder.replace("src/test/java", "src/main/java"))
                .map(place -> SourceTree.ROOT.resolve(place, "package-info.java"))
                .filter(Files::exists)
                .findFirst()
                .map(SourceTree::read)
                .orElse("");
    }

    private static Stream<String> packages() {
        return SourceTree.withExtension("java").stream()
                .filter(file -> !file.endsWith("module-info.java"))
                .map(file -> SourceTree.name(file.resolve("..").normalize()))
                .filter(folder -> folder.contains("src/"))
                .distinct();
    }
}
