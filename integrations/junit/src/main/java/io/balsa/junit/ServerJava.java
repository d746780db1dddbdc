package io.balsa.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a Java that can run the server.
final class ServerJava {
    private static final int VERSION_MIN = 25;
    private static final String PROPERTY = "balsa.java.home";
    private static final String VARIABLE = "BALSA_JAVA_HOME";
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    /// Where package managers, installers, SDKMAN!, IntelliJ IDEA and Gradle put JDKs. Relative
    /// paths are in the user's home.
    private static final List<String> DIRECTORIES =
            List.of(
                    "/usr/lib/jvm",
                    "/Library/Java/JavaVirtualMachines",
                    "C:/Program Files/Eclipse Adoptium",
                    "C:/Program Files/Java",
                    "Library/Java/JavaVirtualMachines",
                    ".sdkman/candidates/java",
                    ".jdks",
                    ".gradle/jdks");

    private ServerJava() {}

    /// The `java` program for the members' processes; empty if they run in this JVM.
    ///
    /// @throws IllegalStateException if there is no suitable Java; the message says what to do
    static Optional<Path> find() {
        var configured = System.getProperty(PROPERTY, System.getenv(VARIABLE));
        if (configured != null) {
            return Optional.of(configured(Path.of(configured)));
        }
        if (Runtime.version().feature() >= VERSION_MIN) {
            return Optional.empty();
        }
        var home = Path.of(System.getProperty("user.home"));
        return Optional.of(
                installed(System.getenv(), DIRECTORIES.stream().map(home::resolve).toList()));
    }

    static Path configured(Path home) {
        return program(home)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "%s is not the home of Java %d or later: correct -D%s or %s"
                                        .formatted(home, VERSION_MIN, PROPERTY, VARIABLE)));
    }

    /// Prefers variables such as `JAVA_HOME` and `JAVA_HOME_25_X64`, which CI services set.
    ///
    /// @param directories each may contain several JDKs
    static Path installed(Map<String, String> environment, List<Path> directories) {
        var homes = new ArrayList<Path>();
        new TreeMap<>(environment)
                .forEach((name, value) -> {
                    if (name.matches("JAVA.*_HOME.*")) {
                        homes.add(Path.of(value));
                    }
                });
        directories.forEach(directory -> homes.addAll(children(directory)));
        return homes.stream()
                .flatMap(home -> Stream.of(home, home.resolve("Contents/Home")))
                .flatMap(home -> program(home).stream())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                ("Balsa's members need Java %d or later, and none was"
                                                + " found. Install it, and set -D%s or %s to its"
                                                + " home. Your tests can stay on their Java.")
                                        .formatted(VERSION_MIN, PROPERTY, VARIABLE)));
    }

    private static List<Path> children(Path directory) {
        try (var children = Files.list(directory)) {
            return children.sorted().toList();
        } catch (IOException missing) {
            return List.of();
        }
    }

    private static Optional<Path> program(Path home) {
        try {
            var version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() && Integer.parseInt(version.group(1)) >= VERSION_MIN
                    ? Optional.of(home.resolve("bin/java"))
                    : Optional.empty();
        } catch (IOException notAJavaHome) {
            return Optional.empty();
        }
    }
}
