/// `balsa cluster`: shows the group, and changes its members and its leader.
///
/// Before a change, the command checks it against the leader's status, because a group that loses
/// its majority by mistake cannot accept further changes. Start with [ClusterStatus].
@NullMarked
package io.balsa.cli.cluster;

import org.jspecify.annotations.NullMarked;
