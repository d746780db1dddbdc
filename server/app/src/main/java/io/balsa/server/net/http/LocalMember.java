package io.balsa.server.net.http;

import io.balsa.raft.core.MemberId;
import io.balsa.server.service.membership.Address;

import java.util.function.Supplier;

/// The addresses of this member.
///
/// @param peerAddress its address for other members
/// @param clientAddress returns its address for clients; called when it listens
public record LocalMember(
        MemberId id, String cluster, Address peerAddress, Supplier<Address> clientAddress) {}
