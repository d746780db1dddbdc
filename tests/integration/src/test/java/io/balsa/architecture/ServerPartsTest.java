package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;

import io.balsa.server.main.FeatureList;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/// The server's parts import only parts before them, and so do the packages of its kernel.
class ServerPartsTest {
    private static final String ROOT = "io.balsa.server";
    private static final String FEATURES = ROOT + ".features";

    /// The classes that protoc generates for backups keep the package of the last release.
    private static final String BACKUP_FORMAT = ROOT + ".service.backup.format";

    private static final List<String> KERNEL =
            Stream.of(
                            "runtime",
                            "codec",
                            "request",
                            "store",
                            "auth",
                            "membership",
                            "pipeline",
                            "watch",
                            "lease",
                            "lock",
                            "snapshot",
                            "time",
                            "space",
                            "health",
                            "join",
                            "member",
                            "lifecycle",
                            "restore")
                    .map(name -> ROOT + ".kernel." + name + "..")
                    .toList();

    /// A class belongs to the first of these packages that has it.
    private static final List<String> PARTS =
            Stream.of(
                            List.of("io.balsa.kv.store.."),
                            KERNEL,
                            List.of(
                                    ROOT + ".port..",
                                    ROOT + ".api..",
                                    ROOT + ".setting",
                                    BACKUP_FORMAT,
                                    FEATURES + "..",
                                    ROOT + ".main..",
                                    ROOT))
                    .flatMap(List::stream)
                    .toList();

    @Test
    void noPartImportsALaterOne() {
        assertThat(
                        dependenciesFrom(PARTS)
                                .filter(use ->
                                        partOf(use.getTargetClass()) > partOf(use.getOriginClass()))
                                .map(Dependency::getDescription))
                .isEmpty();
    }

    @Test
    void everyClassBelongsToAPart() {
        assertThat(Classes.BALSA.that(resideInAnyPackage(ROOT + "..")))
                .filteredOn(type -> !type.getSimpleName().equals("package-info"))
                .filteredOn(type -> partOf(type) < 0)
                .isEmpty();
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(Classes.BALSA);
    }

    /// It knows of callers and their memory, but of no service and no key.
    @Test
    void thePortUsesOnlyTheGroundOfTheKernel() {
        var services =
                resideInAnyPackage(KERNEL.subList(3, KERNEL.size()).toArray(String[]::new))
                        .or(resideInAnyPackage("io.balsa.kv..", "io.balsa.wire.etcd.."));

        assertThat(
                        dependenciesFrom(List.of(ROOT + ".port.."))
                                .filter(use -> services.test(use.getTargetClass()))
                                .map(Dependency::getDescription))
                .isEmpty();
    }

    /// A feature's command, such as `cli.backup`, and the store for backups in S3 are deleted with
    /// it.
    @Test
    void onlyTheListOfFeaturesImportsOne() {
        assertThat(
                        dependenciesFrom(
                                        List.of(
                                                ROOT + "..",
                                                "io.balsa.cli..",
                                                "io.balsa.embedded..",
                                                "io.balsa.s3.."))
                                .filter(use ->
                                        !use.getOriginClass().isEquivalentTo(FeatureList.class))
                                .filter(use -> {
                                    var feature = featureOf(use.getTargetClass());
                                    return !feature.isEmpty()
                                            && !feature.equals(ownerOf(use.getOriginClass()));
                                })
                                .map(Dependency::getDescription))
                .isEmpty();
    }

    private static Stream<Dependency> dependenciesFrom(List<String> packages) {
        return Classes.BALSA.that(resideInAnyPackage(packages.toArray(String[]::new))).stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream());
    }

    /// -1 for a class outside the server.
    private static int partOf(JavaClass type) {
        var name = type.getBaseComponentType().getPackageName() + ".";
        for (var part = 0; part < PARTS.size(); part++) {
            var wanted = PARTS.get(part);
            if (wanted.endsWith("..")
                    ? name.startsWith(wanted.replace("..", "."))
                    : name.equals(wanted + ".")) {
                return part;
            }
        }
        return -1;
    }

    /// Empty for a class outside the features' directories.
    private static String featureOf(JavaClass type) {
        var name = type.getBaseComponentType().getPackageName();
        return name.equals(BACKUP_FORMAT) ? "backup" : below(FEATURES, name);
    }

    private static String ownerOf(JavaClass type) {
        var name = type.getPackageName();
        return name.equals("io.balsa.s3")
                ? "backup"
                : featureOf(type) + below("io.balsa.cli", name);
    }

    /// The subpackage of `parent` that contains a package; empty if there is none.
    private static String below(String parent, String name) {
        return name.startsWith(parent + ".")
                ? name.substring(parent.length() + 1).split("\\.", 2)[0]
                : "";
    }
}
