package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What an application can see of some packages.
final class PublicApi {
    private PublicApi() {}

    /// The classes in the packages that these Maven modules export to everyone.
    static DescribedPredicate<JavaClass> exportedBy(String... modules) {
        var export = Pattern.compile("exports ([\\w.]+);");
        return resideInAnyPackage(
                Stream.of(modules)
                        .map(module ->
                                SourceTree.read(
                                        SourceTree.ROOT.resolve(
                                                module, "src/main/java/module-info.java")))
                        .flatMap(descriptor -> export.matcher(descriptor).results())
                        .map(found -> found.group(1))
                        .toArray(String[]::new));
    }

    static List<JavaClass> types(Predicate<JavaClass> packages) {
        return Classes.BALSA.stream().filter(packages).filter(PublicApi::isVisible).toList();
    }

    /// The types and members that expose a `forbidden` type.
    static List<String> mentions(Predicate<JavaClass> packages, Predicate<JavaClass> forbidden) {
        var api = types(packages);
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

        assertThat(api).isNotEmpty();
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
                && type.getEnclosingClass().map(PublicApi::isVisible).orElse(true);
    }

    private static boolean isPublicOrProtected(HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC)
                || element.getModifiers().contains(JavaModifier.PROTECTED);
    }
}
