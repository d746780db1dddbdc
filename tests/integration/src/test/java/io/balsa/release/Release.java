package io.balsa.release;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What has been recorded of a release.
record Release(String version) {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path RECORDS = ROOT.resolve("tests/releases");

    /// The release to record from this build, if any.
    static Optional<Release> toRecord() throws IOException {
        var release = Optional.ofNullable(System.getProperty("release.record")).map(Release::new);
        if (release.isPresent()) {
            Files.createDirectories(release.get().file("data"));
        }
        return release;
    }

    /// The oldest first.
    static List<Release> all() throws IOException {
        try (var directories = Files.list(RECORDS)) {
            return directories
                    .filter(Files::isDirectory)
                    .map(directory -> new Release(directory.getFileName().toString()))
                    .sorted(Comparator.comparing(release -> Version.parse(release.version)))
                    .toList();
        }
    }

    static Release latest() throws IOException {
        return all().getLast();
    }

    Path file(String name) {
        return RECORDS.resolve(version).resolve(name);
    }

    @Override
    public String toString() {
        return version;
    }
}
