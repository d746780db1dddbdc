package io.balsa.server.api.admin;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.MemberAddress;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Looks up member addresses for responses.
///
/// @param cluster the cluster name
/// @param clientAddresses returns a member's client address, if known; called for each response
/// @param attributes the replicated names of the members
public record MemberAddressLookup(
        String cluster,
        Function<MemberId, Optional<Address>> clientAddresses,
        Supplier<SortedMap<MemberId, MemberAttributes>> attributes) {
    MemberAddress of(MemberId member, Membership membership) {
        var contact =
                MemberAddress.newBuilder()
                        .setId(member.value())
                        .setName(
                                attributes.get().getOrDefault(member, MemberAttributes.NONE).name())
                        .setPeerAddress(membership.addresses().getOrDefault(member, ""));
        clientAddresses
                .apply(member)
                .ifPresent(client -> contact.setClientAddress(client.toString()));
        return contact.build();
    }
}
