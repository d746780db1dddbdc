package io.balsa.benchmarks.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/// The operations that only commands have. Each method sets one up, and each call of its result
/// prepares one run.
///
/// @param balsa the command
/// @param scratch a directory that the caller deletes
record CommandLine(String balsa, Path scratch) {
    /// Restores all that the cluster has now.
    ///
    /// @param command the words before the name of the snapshot
    Supplier<Runnable> restoring(Cluster cluster, String... command) {
        var snapshot = newPath();
        try (var file = Files.newOutputStream(snapshot)) {
            cluster.untimed().snapshot(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return () -> {
            var words = new ArrayList<>(List.of(command));
            words.addAll(List.of(snapshot.toString(), "--data-dir", newPath().toString()));
            var output = newPath();
            return () -> run(words, output);
        };
    }

    Supplier<Runnable> exporting(Cluster cluster, String prefix) {
        var file = newPath();
        return () -> () -> run(client(cluster, "export", prefix), file);
    }

    /// Imports the keys of `prefix` under a new one.
    Supplier<Runnable> importing(Cluster cluster, String prefix) {
        var file = newPath();
        var output = newPath();
        run(client(cluster, "export", prefix), file);
        return () -> {
            var words =
                    client(
                            cluster,
                            "import",
                            file.toString(),
                            "--rename",
                            prefix,
                            cluster.newPrefix());
            return () -> run(words, output);
        };
    }

    private List<String> client(Cluster cluster, String... arguments) {
        var words = new ArrayList<>(List.of(balsa));
        words.addAll(List.of(arguments));
        words.addAll(List.of("--endpoints", cluster.endpoint()));
        return words;
    }

    /// Nothing has this name yet.
    private Path newPath() {
        return scratch.resolve(UUID.randomUUID().toString());
    }

    private void run(List<String> words, Path output) {
        var errors = scratch.resolve("errors");
        try {
            var process =
                    new ProcessBuilder(words)
                            .redirectOutput(Redirect.to(output.toFile()))
                            .redirectError(errors.toFile())
                            .start();
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(words + " has failed: " + Files.readString(errors));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
