package io.balsa.raft.node;

import java.io.IOException;

/// A member's part in upgrades.
///
/// @param application the version that its application declares
/// @param directory keeps older builds out of its data
public record Versions(int application, Directory directory) {
    /// For an application that declares none, and data that no other build can open.
    public static final Versions NONE = new Versions(0, () -> {});

    /// The data directory of a member or a host.
    public interface Directory {
        /// Makes builds that know no charter refuse the directory, durably. A member calls this
        /// before it stores a charter. Thread-safe, and cheap from the second call on.
        void admitCharters() throws IOException;
    }
}
