package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;

import org.junit.jupiter.api.Test;

import java.util.function.Predicate;

/// The client is a guest in other people's class paths. Its artifact relocates the libraries that
/// it uses, so none of their types may be in the API of the client or of an integration.
class ClientApiTest {
    private static final Predicate<JavaClass> API =
            resideInAnyPackage(
                    "io.balsa.client",
                    "io.balsa.client.admin",
                    "io.balsa.client.recipes..",
                    "io.balsa.client.users",
                    "io.balsa.embedded",
                    "io.balsa.junit",
                    "io.balsa.micrometer",
                    "io.balsa.shedlock",
                    "io.balsa.spring",
                    "io.balsa.springboot",
                    "io.balsa.vertx");

    private static final Predicate<JavaClass> RELOCATED =
            resideInAnyPackage(
                    "io.grpc..",
                    "io.netty..",
                    "com.google..",
                    "org.bouncycastle..",
                    "io.balsa.tls..",
                    "io.balsa.wire..");

    private static final Predicate<JavaClass> PLUMBING =
            resideInAnyPackage(
                    "io.balsa.client.call", "io.balsa.client.internal", "io.balsa.client.watch");

    @Test
    void mentionsNoRelocatedType() {
        assertThat(PublicApi.types(API))
                .extracting(JavaClass::getSimpleName)
                .contains("Keys", "BalsaCluster");
        assertThat(PublicApi.mentions(API, RELOCATED)).isEmpty();
    }

    @Test
    void mentionsNoInternalType() {
        assertThat(PublicApi.mentions(API, PLUMBING)).isEmpty();
    }

    /// SLF4J is not relocated, and an application may have version 1.7.
    @Test
    void onlyOneClassNeedsSlf4j2AndItHasAFallback() {
        assertThat(
                        Classes.BALSA.stream()
                                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                                .filter(call ->
                                        call.getTargetOwner().getName().equals("org.slf4j.Logger"))
                                .filter(call ->
                                        call.getName()
                                                .matches("at[A-Z].*|isEnabledForLevel|make.*"))
                                .map(call -> call.getOriginOwner().getSimpleName()))
                .containsOnly("LogFields");
        assertThat(
                        Classes.BALSA.stream()
                                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                                .map(dependency -> dependency.getTargetClass().getName()))
                .noneMatch(name -> name.matches("org\\.slf4j\\.helpers\\..*Logger"));
    }
}
