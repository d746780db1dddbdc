/// `balsa status`, `member` and `cluster`: health, membership changes and leadership transfer.
///
/// Each change is first checked against the leader's status, because a cluster that loses its
/// quorum by mistake cannot accept further changes. Start with [ClusterStatus].
@NullMarked
package io.balsa.cli.cluster;

import org.jspecify.annotations.NullMarked;
