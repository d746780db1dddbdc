/// The limits of a member, and when it takes and sends snapshots.
@NullMarked
package io.balsa.raft.node.options;

import org.jspecify.annotations.NullMarked;
