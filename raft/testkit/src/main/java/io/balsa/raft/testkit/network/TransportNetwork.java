package io.balsa.raft.testkit.network;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;

/// The transports that a `TransportContract` tests. All members know each other. The test that
/// created the network closes everything.
public interface TransportNetwork {
    /// Opens the transport of a member. It reaches all members of this network, also those opened
    /// later.
    PeerTransport open(MemberId member);

    /// Opens a transport that claims to be `member`, but belongs to another cluster, and sends to
    /// the members of this one.
    PeerTransport openInOtherCluster(MemberId member);

    /// The address that `from` uses for `member` in [PeerTransport.Link#members].
    String address(MemberId from, MemberId member);

    /// Cuts the connection from one member to the other. Nothing more arrives.
    void cut(MemberId from, MemberId to);

    /// Undoes [#cut].
    void heal(MemberId from, MemberId to);
}
