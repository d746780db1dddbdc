/// The one owner of a disk's space: it measures the disk, keeps its reserve, and decides when logs
/// are shortened and how many entries the members on it may take.
///
/// Start with [SharedDisk].
@NullMarked
package io.balsa.raft.node.space;

import org.jspecify.annotations.NullMarked;
