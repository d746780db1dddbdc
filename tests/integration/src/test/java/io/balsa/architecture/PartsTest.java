package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;

import io.balsa.raft.HostBuilder;
import io.balsa.raft.HostStatus;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftHostBuilder;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachines;
import io.balsa.raft.StateView;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.main.FeatureList;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Each part imports only parts before it, and so do the packages of the kernel. Documented classes
/// keep their package, so a part is a set of classes.
class PartsTest {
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

    private static final List<String> SERVER =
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

    private static final DescribedPredicate<JavaClass> BUILDERS =
            belongToAnyOf(HostBuilder.class, RaftHostBuilder.class, RaftMemberBuilder.class);

    private static final List<DescribedPredicate<JavaClass>> LIBRARY =
            List.of(
                    resideInAnyPackage("io.balsa.base..", "io.balsa.tls..")
                            .or(belongToAnyOf(DiskFullException.class)),
                    resideInAnyPackage("io.balsa.raft.core", "io.balsa.raft.model"),
                    resideInAnyPackage("io.balsa.raft.spi")
                            .or(
                                    belongToAnyOf(
                                            Snapshotting.class,
                                            StateView.class,
                                            StateDigest.class)),
                    resideInAnyPackage(
                            "io.balsa.raft.data", "io.balsa.raft.log..", "io.balsa.raft.rocksdb"),
                    resideInAnyPackage(
                            "io.balsa.raft.peer",
                            "io.balsa.raft.net..",
                            "io.balsa.raft.transport.v1",
                            "io.balsa.raft.grpc",
                            "io.balsa.raft.http"),
                    resideInAnyPackage(
                                    "io.balsa.raft",
                                    "io.balsa.raft.metrics",
                                    "io.balsa.raft.node..")
                            .and(DescribedPredicate.not(BUILDERS.or(hostApi()))),
                    resideInAnyPackage("io.balsa.raft.host..").or(hostApi()),
                    BUILDERS.or(
                            resideInAnyPackage(
                                    "io.balsa.raft.managed", "io.balsa.raft.micrometer")));

    /// A class belongs to the first part that claims it.
    private static final List<DescribedPredicate<JavaClass>> PARTS =
            Stream.concat(LIBRARY.stream(), SERVER.stream().map(name -> resideInAnyPackage(name)))
                    .toList();

    /// By class name, because the rules look up every dependency of every class.
    private final Map<String, Integer> parts = new HashMap<>();

    private static DescribedPredicate<JavaClass> hostApi() {
        return belongToAnyOf(RaftHost.class, HostStatus.class, StateMachines.class);
    }

    @Test
    void noPartImportsALaterOne() {
        var upwards =
                Classes.BALSA.stream()
                        .filter(type -> partOf(type) >= 0)
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> partOf(use.getTargetClass()) > partOf(use.getOriginClass()))
                        .filter(use -> !isFactoryMethod(use))
                        .map(Dependency::getDescription);

        assertThat(upwards).isEmpty();
    }

    @Test
    void everyClassBelongsToAPart() {
        assertThat(Classes.BALSA.that(resideInAnyPackage("io.balsa.raft..", ROOT + "..")))
                .filteredOn(type -> !type.getPackageName().startsWith("io.balsa.raft.testkit"))
                .filteredOn(type -> !type.getSimpleName().equals("package-info"))
                .filteredOn(type -> partOf(type) < 0)
                .isEmpty();
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(Classes.BALSA);
    }

    /// The add-ons `grpc`, `http` and `rocksdb` have modules of their own, which export them.
    @Test
    void theServerUsesOnlyBaseAndWhatTheLibraryExports() {
        var exported =
                PublicApi.exportedBy(
                        "raft/core", "raft/raft", "raft/transports", "raft/log-rocksdb");
        var insides = resideInAnyPackage("io.balsa.raft..").and(DescribedPredicate.not(exported));
        var server =
                List.of(
                        "io.balsa.kv..",
                        ROOT + "..",
                        "io.balsa.cli..",
                        "io.balsa.embedded..",
                        "io.balsa.s3..");

        assertThat(
                        dependenciesFrom(server)
                                .filter(use ->
                                        insides.test(use.getTargetClass().getBaseComponentType()))
                                .map(Dependency::getDescription))
                .isEmpty();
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

    /// `RaftMember.of` and `RaftHost.of` return their builders.
    private static boolean isFactoryMethod(Dependency use) {
        return BUILDERS.test(use.getTargetClass())
                && use.getDescription().matches("Method <[\\w.]+\\.of\\(.*");
    }

    /// -1 for a class outside the library and the server.
    private int partOf(JavaClass type) {
        var element = type.getBaseComponentType();
        return parts.computeIfAbsent(
                element.getName(),
                _ ->
                        IntStream.range(0, PARTS.size())
                                .filter(part -> PARTS.get(part).test(element))
                                .findFirst()
                                .orElse(-1));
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
