/// Cluster administration: bootstrapping, membership changes and leadership transfer.
///
/// Start with [ClusterAdmin], which executes a [ClusterAdmin.ClusterChange].
@NullMarked
package io.balsa.server.kernel.membership;

import org.jspecify.annotations.NullMarked;
