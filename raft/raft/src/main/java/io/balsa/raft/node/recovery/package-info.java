/// The recovery of a damaged member with the help of its peers, and the record that shows damage.
///
/// Start with `RecoveryRules` in `io.balsa.raft.log.repair`, which decides.
@NullMarked
package io.balsa.raft.node.recovery;

import org.jspecify.annotations.NullMarked;
