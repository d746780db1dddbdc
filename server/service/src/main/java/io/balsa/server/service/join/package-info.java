/// How a member without data gets its id and its cluster's.
///
/// The initial members of a cluster derive them from the [InitialCluster]. Every later member runs
/// [ClusterJoin], whose requests the running members serve with [JoinRequests].
@NullMarked
package io.balsa.server.service.join;

import org.jspecify.annotations.NullMarked;
