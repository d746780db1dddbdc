package io.balsa.server.api.binding;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.membership.Address;

import java.util.function.Supplier;

/// The addresses of this member.
///
/// @param peerAddress its peer address
/// @param clientAddress supplies its client address, once the port is listening
public record OwnAddresses(
        MemberId id, String cluster, Address peerAddress, Supplier<Address> clientAddress) {}
