package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Every package is documented, null-checked, meaningfully named and limited in size.
class PackagesTest {
    /// The client's `internal` is public only for other modules of Balsa, and its name warns users.
    private static final Pattern GENERIC_NAME =
            Pattern.compile(".*/(impl|utils?|common|(?<!client/)internal)");

    private static final long TYPES_MAX = 30;

    /// Generated code has no null annotations.
    private static final Pattern GENERATED = Pattern.compile("server/api/.*");

    @Test
    void everyPackageIsDocumented() {
        assertThat(packages())
                .filteredOn(directory -> !packageInfo(directory).startsWith("///"))
                .isEmpty();
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(packages())
                .filteredOn(directory -> !GENERATED.matcher(directory).matches())
                .filteredOn(directory -> !packageInfo(directory).contains("@NullMarked"))
                .isEmpty();
    }

    @Test
    void noPackageHasAGenericName() {
        assertThat(packages())
                .filteredOn(directory -> GENERIC_NAME.matcher(directory).matches())
                .isEmpty();
    }

    /// If this fails, split the package into subpackages. `raft-core` is deliberately flat: its
    /// types need each other's package-private members.
    @Test
    void noPackageIsTooLarge() {
        var sizes =
                SourceTree.withExtension("java").stream()
                        .filter(file -> !file.getFileName().toString().endsWith("-info.java"))
                        .map(file -> SourceTree.name(file.resolve("..").normalize()))
                        .filter(directory -> directory.contains("/src/main/java/"))
                        .filter(directory -> !directory.startsWith("raft/core/"))
                        .collect(groupingBy(directory -> directory, counting()));

        assertThat(sizes)
                .allSatisfy((_, types) -> assertThat(types).isLessThanOrEqualTo(TYPES_MAX));
    }

    /// A test-only package has its own `package-info.java`. Other tests share that of the code
    /// under test, which may be in another module.
    private static String packageInfo(String directory) {
        var own = SourceTree.ROOT.resolve(directory, "package-info.java");
        var source =
                directory.substring(directory.indexOf("src/")).replace("src/test/", "src/main/");
        var shared =
                SourceTree.modules().stream()
                        .map(module ->
                                SourceTree.ROOT.resolve(module, source, "package-info.java"));
        return Stream.concat(Stream.of(own), shared)
                .filter(Files::exists)
                .findFirst()
                .map(SourceTree::read)
                .orElse("");
    }

    private static Stream<String> packages() {
        return SourceTree.withExtension("java").stream()
                .filter(file -> !file.endsWith("module-info.java"))
                .map(file -> SourceTree.name(file.resolve("..").normalize()))
                .filter(directory -> directory.contains("src/"))
                .distinct();
    }
}
