/// Takes snapshots, sends them to members that are behind, and receives them.
@NullMarked
package io.balsa.raft.node.snapshot;

import org.jspecify.annotations.NullMarked;
