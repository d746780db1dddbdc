package io.balsa.raft.transport.socket;

import static java.util.stream.Collectors.joining;

import io.balsa.raft.transport.PeerAddress;

import java.util.List;

/// The candidate addresses of a member, the most likely first. A [Dialer] tries them in turn. After
/// all members of a group have moved, they must find each other this way before the log can be
/// updated.
record PossibleAddresses(List<PeerAddress> inOrder) {
    PossibleAddresses {
        inOrder = inOrder.stream().distinct().toList();
        if (inOrder.isEmpty()) {
            throw new IllegalArgumentException("a member needs at least one address");
        }
    }

    static PossibleAddresses of(PeerAddress... inOrder) {
        return new PossibleAddresses(List.of(inOrder));
    }

    @Override
    public String toString() {
        return inOrder.stream().map(PeerAddress::toString).collect(joining(" or "));
    }
}
