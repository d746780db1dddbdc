package io.balsa.architecture;

import io.balsa.raft.StateView;
import io.balsa.raft.Snapshotting;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;

import io.balsa.raft.HostBuilder;
import io.balsa.raft.HostStatus;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftHostBuilder;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachines;
import io.balsa.raft.spi.DiskFullException;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The library's parts import only parts before them. Documented classes keep their package, so a
/// part is a set of classes.
class LibraryPartsTest {
    private static final DescribedPredicate<JavaClass> BUILDERS =
            belongToAnyOf(HostBuilder.class, RaftHostBuilder.class, RaftMemberBuilder.class);

    /// A class belongs to the first part that claims it.
    private static final List<DescribedPredicate<JavaClass>> PARTS =
            List.of(
                    resideInAnyPackage("io.balsa.base..", "io.balsa.tls..")
                            .or(belongToAnyOf(DiskFullException.class)),
                    resideInAnyPackage("io.balsa.raft.core", "io.balsa.raft.model"),
                    resideInAnyPackage("io.balsa.raft.spi").or(belongToAnyOf(Snapshotting.class, StateView.class, StateDigest.class)),
                    resideInAnyPackage("io.balsa.raft.log..", "io.balsa.raft.rocksdb"),
                    resideInAnyPackage(
                            "io.balsa.raft.net..",
                            "io.balsa.raft.transport.v1",
                            "io.balsa.raft.grpc",
                            "io.balsa.raft.http"),
                    resideInAnyPackage("io.balsa.raft", "io.balsa.raft.node..")
                            .and(DescribedPredicate.not(BUILDERS.or(hostApi()))),
                    resideInAnyPackage("io.balsa.raft.host..").or(hostApi()),
                    BUILDERS.or(resideInAnyPackage("io.balsa.raft.micrometer")));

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
        assertThat(Classes.BALSA.that(resideInAnyPackage("io.balsa.raft..")))
                .filteredOn(type -> !type.getPackageName().startsWith("io.balsa.raft.testkit"))
                .filteredOn(type -> partOf(type) < 0)
                .isEmpty();
    }

    /// `RaftMember.of` and `RaftHost.of` return their builders.
    private static boolean isFactoryMethod(Dependency use) {
        return BUILDERS.test(use.getTargetClass())
                && use.getDescription().matches("Method <[\\w.]+\\.of\\(.*");
    }

    /// -1 for a class outside the library.
    private static int partOf(JavaClass type) {
        for (var part = 0; part < PARTS.size(); part++) {
            if (PARTS.get(part).test(type.getBaseComponentType())) {
                return part;
            }
        }
        return -1;
    }
}
