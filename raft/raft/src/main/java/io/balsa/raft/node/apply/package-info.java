/// The apply lane: applies committed entries and completes callers' futures.
///
/// Start with [Applier].
@NullMarked
package io.balsa.raft.node.apply;

import org.jspecify.annotations.NullMarked;
