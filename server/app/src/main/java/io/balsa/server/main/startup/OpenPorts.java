package io.balsa.server.main.startup;

/// Which ports a member opens.
public enum OpenPorts {
    /// The client port and the peer port.
    ALL,
    /// Only the peer port. Clients are in-process (`Server.services`).
    PEER_ONLY,
    /// None: the member is standalone, and its clients are in-process.
    NONE
}
