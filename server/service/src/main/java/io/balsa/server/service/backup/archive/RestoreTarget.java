package io.balsa.server.service.backup.archive;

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

    /// The last state that a leader saw at or before this time.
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

    /// Whether a state is later than the target.
    default boolean precedes(long revision, Instant time) {
        return switch (this) {
            case Latest _ -> false;
            case Time(var wanted) -> time.isAfter(wanted);
            case Revision(var wanted) -> revision > wanted;
        };
    }
}
