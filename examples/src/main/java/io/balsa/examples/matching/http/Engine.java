package io.balsa.examples.matching.http;

import io.balsa.examples.matching.machine.Exchange;
import io.balsa.examples.matching.machine.Outcome;
import io.balsa.raft.RaftNode;

/// The member as the [Api] uses it.
public interface Engine {
    RaftNode<Outcome> node();

    /// The state machine that the node replicates. Only to be called in reads.
    Exchange exchange();

    /// The member's address for other members.
    Address raftAddress();
}
