package io.balsa.kv.store.model;

/// Identifies a change, and so a version of a key. It is the same on every member.
public record ValueAddress(long revision, int subRevision) implements Comparable<ValueAddress> {
    public static ValueAddress of(KeyValue keyValue) {
        return new ValueAddress(keyValue.modRevision(), keyValue.subRevision());
    }

    /// The address of the first change of a revision.
    public static ValueAddress startOf(long revision) {
        return new ValueAddress(revision, 0);
    }

    public ValueAddress next() {
        return new ValueAddress(revision, subRevision + 1);
    }

    public boolean isBefore(ValueAddress other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(ValueAddress other) {
        var byRevision = Long.compare(revision, other.revision);
        return byRevision != 0 ? byRevision : Integer.compare(subRevision, other.subRevision);
    }

    @Override
    public String toString() {
        return revision + "." + subRevision;
    }

    /// The addresses from `start` on, and before `end`.
    public record Range(ValueAddress start, ValueAddress end) {
        /// The last revision that it has a part of.
        public long lastRevision() {
            return end.subRevision == 0 ? end.revision - 1 : end.revision;
        }

        @Override
        public String toString() {
            return start.revision == lastRevision()
                    ? "revision " + start.revision
                    : "revisions %d to %d".formatted(start.revision, lastRevision());
        }
    }
}
