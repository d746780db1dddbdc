package io.balsa.scenarios;

import java.io.IOException;
import java.nio.file.Path;

/// The objects of a member that survive a full collection.
public record LiveHeap(String histogram) {
    /// Causes the collection. `GC.run` would only start marking.
    public static LiveHeap of(MemberProcess member) throws IOException {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return new LiveHeap(
                ShellCommand.run("%s %d GC.class_histogram".formatted(jcmd, member.pid())));
    }

    public long bytes() {
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}
