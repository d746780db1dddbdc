package io.balsa.server.net.http;

import io.balsa.raft.model.MemberId;
import io.balsa.server.service.membership.Address;

import java.util.function.Supplier;

/// The addresses of this member.
///
/// @param peerAddress its peer address
/// @param clientAddress supplies its client address, once the port is listening
public record OwnAddresses(
        MemberId id, String cluster, Address peerAddress, Supplier<Address> clientAddress) {}
