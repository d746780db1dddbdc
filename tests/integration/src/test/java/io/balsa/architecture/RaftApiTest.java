package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;

import io.balsa.tls.Credentials;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/// The Raft library's API is small, and is all that an application needs, unless it manages the
/// life of its members itself.
class RaftApiTest {
    private static final DescribedPredicate<JavaClass> API =
            resideInAnyPackage("io.balsa.raft", "io.balsa.raft.model", "io.balsa.raft.spi");

    private static final DescribedPredicate<JavaClass> JAVA =
            resideInAnyPackage("java..", "org.jspecify..");

    @Test
    void hasAboutFiftyTypes() {
        assertThat(PublicApi.types(API))
                .filteredOn(JavaClass::isTopLevelClass)
                .hasSizeBetween(40, 55);
    }

    @Test
    void mentionsNoOtherType() {
        var other = DescribedPredicate.not(API.or(JAVA));

        assertThat(
                        PublicApi.mentions(
                                API,
                                type ->
                                        other.test(type.getBaseComponentType())
                                                && !type.getBaseComponentType().isPrimitive()))
                .isEmpty();
    }

    /// Credentials come from `balsa-tls`, for those who use that.
    @Test
    void noExportedPackageMentionsTheInsides() {
        var exported = PublicApi.exportedBy("raft/core", "raft/raft");
        var allowed = exported.or(JAVA).or(equivalentTo(Credentials.class));

        assertThat(
                        PublicApi.mentions(
                                exported,
                                type ->
                                        !allowed.test(type.getBaseComponentType())
                                                && !type.getBaseComponentType().isPrimitive()))
                .isEmpty();
    }

    @Test
    void theExamplesUseNothingElse() throws IOException {
        var internal = Pattern.compile("import io\\.balsa\\.raft\\.(?!model\\.|spi\\.)[a-z]");

        for (var file : SourceTree.withExtension("java")) {
            if (SourceTree.name(file).matches("examples/src/main/.*")) {
                assertThat(Files.readString(file))
                        .as(SourceTree.name(file))
                        .doesNotContainPattern(internal);
            }
        }
    }
}
