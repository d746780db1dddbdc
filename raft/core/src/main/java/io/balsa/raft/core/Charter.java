package io.balsa.raft.core;

/// What a group has agreed on beside its membership. Like that, it travels in the log and in
/// snapshots. The protocol does not read it.
///
/// @param identity a random number that tells the group from all others, and never changes
/// @param version the newest version of the library's formats that the group may use
public record Charter(long identity, int version) {
    /// The formats of Balsa 0.1.0.
    public static final int FIRST_VERSION = 1;

    /// The newest formats that this build supports. See docs/internals/formats.md.
    public static final int VERSION = 2;

    public static final long NO_IDENTITY = 0;

    /// The entry of a group's first leader, which follows the initial membership.
    public static final long FIRST_LEADERS_INDEX = 2;

    /// That of a group which has not committed one.
    public static final Charter NONE = new Charter(NO_IDENTITY, FIRST_VERSION);

    /// The charter after `next` was committed too. Leaders that compete may each propose an
    /// identity, and the first in the log holds.
    public Charter then(Charter next) {
        return new Charter(
                identity == NO_IDENTITY ? next.identity : identity,
                Math.max(version, next.version));
    }
}
