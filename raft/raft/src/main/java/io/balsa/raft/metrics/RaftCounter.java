package io.balsa.raft.metrics;

/// The counters of a member.
public enum RaftCounter {
    ELECTIONS_STARTED("Elections in which this member was a candidate"),
    ELECTIONS_WON("Elections won"),
    ELECTIONS_LOST("Elections lost"),
    VOTES_GRANTED("Votes granted to other members"),
    VOTES_REJECTED("Vote requests rejected"),
    MESSAGES_SENT("Messages passed to the transport, which counts the ones it drops"),
    MESSAGES_RECEIVED("Messages received and accepted"),
    MESSAGES_DROPPED("Received messages dropped because the inbox was full"),
    HEARTBEATS_LATE("Heartbeat rounds that left more than two intervals after the previous one"),
    ENTRIES_APPENDED("Entries appended to the log"),
    ENTRIES_APPLIED("Commands applied to the state machine"),
    DISK_WRITES("Batched writes to the log"),
    DISK_PAYLOAD_BYTES("Size of the payloads of the entries appended to the log"),
    DIVERGENCES(
            "Digests from other members that conflict with this member's: one"
                    + " of the two has diverged"),
    SNAPSHOTS_BUILT("Snapshots taken and persisted"),
    SNAPSHOTS_SENT("Snapshot transfers started to followers"),
    SNAPSHOTS_INSTALLED("Snapshots installed from a leader"),
    SNAPSHOTS_RECEIVED_BYTES("Size of the received parts of snapshots and of their files"),
    SNAPSHOTS_RESTORED_BYTES("Size of what the state machine has read to restore snapshots"),
    READS_LINEARIZABLE("Linearizable reads, confirmed by a quorum"),
    READS_LEASE("Reads that the leader's lease may confirm, if lease reads are enabled"),
    READS_LOCAL("Local reads, which may be stale"),
    READ_INDEXES_FAILED("Requests for a read index that failed, for example without a leader");

    private final String what;

    RaftCounter(String what) {
        this.what = what;
    }

    /// Describes what is counted, as in "Elections won".
    public String what() {
        return what;
    }
}
