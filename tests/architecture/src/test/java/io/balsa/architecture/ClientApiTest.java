package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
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
        assertThat(mentions(RELOCATED)).isEmpty();
    }

    /// Java has no access level for these, which other packages of Balsa call. Their javadoc says
    /// so.
    @Test
    void mentionsPlumbingOnlyWhereTheClientIsAssembled() {
        assertThat(mentions(PLUMBING))
                .allMatch(member -> member.matches(".*\\.(BalsaClient\\.of|<init>)\\(.*"))
                .hasSize(6);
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
    }

    private static List<String> mentions(Predicate<JavaClass> forbidden) {
        var api = Classes.BALSA.stream().filter(API).filter(ClientApiTest::isVisible).toList();
        var violations = new ArrayList<String>();
        for (var type : api) {
            var supertypes = new ArrayList<JavaType>(type.getInterfaces());
            type.getSuperclass().ifPresent(supertypes::add);
            if (supertypes.stream()
                    .flatMap(each -> each.getAllInvolvedRawTypes().stream())
                    .anyMatch(forbidden)) {
                violations.add(type.getName());
            }
            type.getMembers().stream()
                    .filter(member ->
                            isPublicOrProtected(member)
                                    && mentioned(member).stream().anyMatch(forbidden))
                    .forEach(member -> violations.add(member.getFullName()));
        }

        assertThat(api).extracting(JavaClass::getSimpleName).contains("Keys", "BalsaCluster");
        return violations;
    }

    private static List<JavaClass> mentioned(JavaMember member) {
        var types = new ArrayList<>(member.getAllInvolvedRawTypes());
        if (member instanceof JavaCodeUnit code) {
            types.addAll(code.getExceptionTypes());
        }
        return types;
    }

    private static boolean isVisible(JavaClass type) {
        return isPublicOrProtected(type)
                && type.getEnclosingClass().map(ClientApiTest::isVisible).orElse(true);
    }

    private static boolean isPublicOrProtected(HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC)
                || element.getModifiers().contains(JavaModifier.PROTECTED);
    }
}
