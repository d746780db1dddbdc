package io.balsa.server.service.join;

import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinRequest;

import java.util.List;

/// A process that finds its cluster through join addresses.
///
/// @param name empty for none
/// @param address its advertised peer address
/// @param joinAddresses peer addresses or names for several, which may include its own
/// @param expectedVoters how many processes found a cluster; 0 if this one only joins
/// @param adminToken empty for none
public record Applicant(
        String name,
        Address address,
        List<Address> joinAddresses,
        int expectedVoters,
        String adminToken) {
    public Applicant {
        joinAddresses = List.copyOf(joinAddresses);
    }

    /// The join addresses without its own. A name among them may still lead to it.
    List<Address> otherJoinAddresses() {
        return joinAddresses.stream().filter(each -> !each.equals(address)).toList();
    }

    JoinRequest addition(long cluster) {
        return JoinRequest.newBuilder()
                .setAction(JoinRequest.Action.ADD)
                .setCluster(cluster)
                .setName(name)
                .setPeerAddress(address.toString())
                .setAdminToken(adminToken)
                .build();
    }

    @Override
    public String toString() {
        return name + " at " + address;
    }
}
