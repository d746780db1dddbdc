/// How a member without data gets its id and its cluster's.
///
/// The initial members of a cluster derive them from the [InitialCluster]. A member that an
/// operator has added runs [ClusterJoin]. One with join addresses runs [ClusterDiscovery], and
/// later a [MembershipWatchdog]. The running members serve their requests with [JoinRequests].
@NullMarked
package io.balsa.server.service.join;

import org.jspecify.annotations.NullMarked;
