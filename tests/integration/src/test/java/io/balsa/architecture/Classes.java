package io.balsa.architecture;

import static java.util.stream.Collectors.toSet;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

import java.util.Set;

/// The compiled classes of all modules, without tests and without their shaded copies.
final class Classes {
    static final JavaClasses BALSA =
            new ClassFileImporter()
                    .withImportOption(location -> !location.contains("/test-classes/"))
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .withImportOption(location -> !location.contains("/deploy/shaded-"))
                    .importPackages("io.balsa");

    private Classes() {}

    static Set<String> packages() {
        return BALSA.stream().map(JavaClass::getPackageName).collect(toSet());
    }
}
