package io.balsa.kv.store.model;

import java.util.List;

/// What the cluster knows about a member in addition to its id and its peer address.
///
/// @param name empty until the member has started
/// @param peerUrls as the operator wrote them; empty if only the peer address is known
public record MemberAttributes(String name, List<String> clientUrls, List<String> peerUrls) {
    /// The attributes of a member that has never started.
    public static final MemberAttributes NONE = new MemberAttributes("", List.of(), List.of());

    /// A response to a joining member holds all names, and must be small.
    public static final int NAME_LENGTH_MAX = 253;

    public MemberAttributes {
        clientUrls = List.copyOf(clientUrls);
        peerUrls = List.copyOf(peerUrls);
    }

    public static boolean isValidName(String name) {
        return name.length() <= NAME_LENGTH_MAX && name.chars().noneMatch(Character::isISOControl);
    }

    /// Whether the member has ever run as a part of the cluster.
    public boolean hasStarted() {
        return !name.isEmpty();
    }
}
