package io.balsa.server.kernel.restore;

import java.time.Instant;

/// Which state to read from a backup.
public sealed interface RestoreTarget {
    /// The latest state.
    record Latest() implements RestoreTarget {
        @Override
        public String toString() {
            return "the latest state";
        }
    }

    /// The last state that is known to have existed at this time.
    record Time(Instant time) implements RestoreTarget {
        @Override
        public String toString() {
            return "the state at " + time;
        }
    }

    /// The last state with this revision.
    record Revision(long revision) implements RestoreTarget {
        @Override
        public String toString() {
            return "revision " + revision;
        }
    }
}
