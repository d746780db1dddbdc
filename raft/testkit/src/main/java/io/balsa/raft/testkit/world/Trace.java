package io.balsa.raft.testkit.world;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.function.Supplier;

/// Records all events of a simulation in order: always as a digest, which is the same for two equal
/// runs, and on request as text.
public final class Trace {
    private static final double NANOS_PER_SECOND = 1e9;

    private final SimulatedTime time;
    private final @Nullable StringBuilder text;
    private long digest;
    private long events;

    private Trace(SimulatedTime time, @Nullable StringBuilder text) {
        this.time = time;
        this.text = text;
    }

    public static Trace digestOf(SimulatedTime time) {
        return new Trace(time, null);
    }

    public static Trace textOf(SimulatedTime time) {
        return new Trace(time, new StringBuilder());
    }

    /// Records an event.
    ///
    /// @param fingerprint distinguishes the event from others that could have happened instead;
    ///   must be the same in every run, so do not use identity hash codes
    /// @param line describes the event; only called if the text is wanted
    public void note(long fingerprint, Supplier<String> line) {
        digest = Fingerprint.mix(Fingerprint.mix(digest, time.now()), fingerprint);
        events++;
        if (text != null) {
            var seconds = time.now() / NANOS_PER_SECOND;
            text.append(String.format(Locale.ROOT, "%11.6f  ", seconds))
                    .append(line.get())
                    .append('\n');
        }
    }

    /// Two runs have the same digest only if the same things happened at the same times.
    public long digest() {
        return digest;
    }

    public long events() {
        return events;
    }

    /// One line for each event; empty if only the digest is recorded.
    public String text() {
        return text == null ? "" : text.toString();
    }
}
