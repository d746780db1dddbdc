/// Takes snapshots, and moves data in bulk. There is one way to do that: the member that lacks data
/// requests it block by block, for a snapshot as for a repair.
@NullMarked
package io.balsa.raft.node.snapshot;

import org.jspecify.annotations.NullMarked;
