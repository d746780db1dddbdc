/// The application's state machine as a member sees it: behind the boundary for callbacks, and with
/// the sessions and checkpoints that Balsa keeps for it.
///
/// Start with [StateMachineAdapter].
@NullMarked
package io.balsa.raft.node.machine;

import org.jspecify.annotations.NullMarked;
