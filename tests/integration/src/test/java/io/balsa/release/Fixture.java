package io.balsa.release;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Files that a release has written, in a ZIP file.
record Fixture(Release release, String name) {
    /// Replaces the fixture by the content of `directory`.
    void pack(Path directory) throws IOException {
        Files.deleteIfExists(file());
        try (var zip = FileSystems.newFileSystem(file(), Map.of("create", "true"))) {
            copy(directory, zip.getPath("/"));
        }
    }

    void unpack(Path directory) throws IOException {
        unpack(file(), directory);
    }

    static void unpack(Path file, Path directory) throws IOException {
        try (var zip = FileSystems.newFileSystem(file)) {
            copy(zip.getPath("/"), directory);
        }
    }

    private Path file() {
        return release.file("data/" + name + ".zip");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.sorted().toList()) {
                var target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }
}
