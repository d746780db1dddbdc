/// A complete member from one dependency. This is the usual way to embed Balsa.
///
/// Start with [RaftMember]. It combines a data directory with a segmented log, a TCP transport,
/// threads, and the node that runs on them. To replace a part, use [RaftMemberBuilder].
@NullMarked
package io.balsa.raft.member;

import org.jspecify.annotations.NullMarked;
