package io.balsa.raft.host;

import static java.util.Collections.unmodifiableSortedMap;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.PeerAddress;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The peer addresses of a set of members.
public record MemberAddresses(SortedMap<MemberId, PeerAddress> addresses) {
    public static final MemberAddresses NONE = new MemberAddresses(new TreeMap<>());

    public MemberAddresses {
        addresses = unmodifiableSortedMap(new TreeMap<>(addresses));
    }

    /// Parses a comma-separated list of `id=host:port`, as in
    /// `1=10.0.0.1:7001,2=10.0.0.2:7001,3=10.0.0.3:7001`.
    ///
    /// @throws IllegalArgumentException if `text` is invalid, or lists a member twice
    public static MemberAddresses parse(String text) {
        var addresses = new TreeMap<MemberId, PeerAddress>();
        for (var entry : text.split(",", -1)) {
            var parts = entry.strip().split("=", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException(
                        "invalid member \"%s\": expected id=host:port, as in 1=10.0.0.1:7001"
                                .formatted(entry));
            }
            if (addresses.put(id(parts[0]), PeerAddress.parse(parts[1])) != null) {
                throw new IllegalArgumentException("member %s is listed twice".formatted(parts[0]));
            }
        }
        if (Set.copyOf(addresses.values()).size() < addresses.size()) {
            throw new IllegalArgumentException("two members have the same address: " + text);
        }
        return new MemberAddresses(addresses);
    }

    private static MemberId id(String text) {
        try {
            return MemberId.of(Long.parseLong(text.strip()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid member id \"%s\": expected a positive integer".formatted(text), e);
        }
    }

    /// The addresses in a membership. Invalid ones are skipped.
    public static MemberAddresses of(Membership membership) {
        var addresses = new TreeMap<MemberId, PeerAddress>();
        membership
                .addresses()
                .forEach((id, text) -> {
                    try {
                        addresses.put(id, PeerAddress.parse(text));
                    } catch (IllegalArgumentException ignored) {
                        // It is an address for another transport.
                    }
                });
        return new MemberAddresses(addresses);
    }

    /// These addresses, plus those in `others` for members that are missing here.
    public MemberAddresses or(MemberAddresses others) {
        var all = new TreeMap<>(others.addresses);
        all.putAll(addresses);
        return new MemberAddresses(all);
    }

    /// A membership with all of these as voters.
    public Membership voters() {
        return Membership.ofVoters(texts());
    }

    /// The addresses as text, as in a membership.
    public SortedMap<MemberId, String> texts() {
        var texts = new TreeMap<MemberId, String>();
        addresses.forEach((id, address) -> texts.put(id, address.toString()));
        return texts;
    }

    @Override
    public String toString() {
        return addresses.entrySet().stream()
                .map(Map.Entry::toString)
                .collect(Collectors.joining(","));
    }
}
