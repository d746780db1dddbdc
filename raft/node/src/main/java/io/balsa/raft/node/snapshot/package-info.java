/// Takes snapshots, sends them to members that are behind, and receives them. The state machine's
/// files are sent ahead of a snapshot that refers to them, or alone for a repair.
@NullMarked
package io.balsa.raft.node.snapshot;

import org.jspecify.annotations.NullMarked;
