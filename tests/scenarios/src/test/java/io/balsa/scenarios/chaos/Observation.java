package io.balsa.scenarios.chaos;

import java.util.List;
import java.util.regex.Pattern;

/// A line in the output of a [HostileApplication].
///
/// @param name of the lock, the election or the view
/// @param time `System.nanoTime`, which all processes of a Linux machine share. It is read before a
///   state is, and after an acquisition, so that no pause can fake an overlap
record Observation(Kind kind, String name, long value, long time) {
    private static final Pattern LINE = Pattern.compile("(?m)^> (\\w+) (\\w+) (\\d+) (\\d+)\n");

    enum Kind {
        /// With the fencing token in `value`.
        ACQUIRED,
        /// The state of the holder with this token was not `LOST`.
        HELD,
        /// The task of the leader with this token had not been interrupted.
        UNINTERRUPTED,
        /// The cluster accepted a guarded write with this token; `time` is its revision.
        WRITTEN,
        /// The file rejected this token.
        FENCED,
        /// A view had this tick, and said that it was current.
        CURRENT,
        STALE,
        /// A listener received this tick.
        DELIVERED,
        /// The process had not run since the time in `value`.
        RESUMED
    }

    void print() {
        System.out.print("> %s %s %d %d\n".formatted(kind, name, value, time));
    }

    static List<Observation> parseAll(String output) {
        return LINE.matcher(output)
                .results()
                .map(line ->
                        new Observation(
                                Kind.valueOf(line.group(1)),
                                line.group(2),
                                Long.parseLong(line.group(3)),
                                Long.parseLong(line.group(4))))
                .toList();
    }
}
