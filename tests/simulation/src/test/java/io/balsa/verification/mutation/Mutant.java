package io.balsa.verification.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A generated bug: one expression or statement of the core, replaced by another.
///
/// @param name location and change; stable as long as that source fragment does not change
/// @param start the position of the replaced text in the file
record Mutant(String name, Path file, int start, int end, String replacement) {
    /// The source with the mutant.
    String source() throws IOException {
        var text = Files.readString(file);
        return text.substring(0, start) + replacement + text.substring(end);
    }

    @Override
    public String toString() {
        return name;
    }
}
