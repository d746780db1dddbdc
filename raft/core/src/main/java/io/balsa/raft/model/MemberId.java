package io.balsa.raft.model;

/// The id of a member in its group. Positive, and never reused, not even for a member that replaces
/// another at the same address.
public record MemberId(long value) implements Comparable<MemberId> {
    public MemberId {
        if (value <= 0) {
            throw new IllegalArgumentException("a member id must be positive, got " + value);
        }
    }

    public static MemberId of(long value) {
        return new MemberId(value);
    }

    @Override
    public int compareTo(MemberId other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
