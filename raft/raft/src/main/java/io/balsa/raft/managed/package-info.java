/// For applications that decide themselves when a member starts, and for their operators' tools.
///
/// A [io.balsa.raft.RaftMember] opens its directory and its port, repairs its data and starts. Here
/// these steps are apart, so that an application can find its peers first, restore a backup, or
/// examine the data of a stopped member:
///
/// 1. [PeerPorts] opens the port, and calls those of other processes.
/// 2. [MemberData] inspects and repairs the log and the snapshots. [DataFiles] only reads them.
/// 3. [ManagedMember] runs on both.
///
/// The callbacks of these classes run on the member's own threads, and must not block.
@NullMarked
package io.balsa.raft.managed;

import org.jspecify.annotations.NullMarked;
