package io.balsa.server.startup;

/// Which ports a member opens.
public enum OpenPorts {
    /// One for clients, and one for other members.
    ALL,
    /// One for other members. Clients are in the member's own process (`Server.services`).
    FOR_MEMBERS,
    /// None: the member is alone in its group, and its clients are in its own process.
    NONE
}
