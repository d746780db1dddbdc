/// The invariants of a group: one class for each.
///
/// Start with `Property`, the events that an invariant is notified of, and `GroupLogs`, the history
/// of all logs. The global properties are those of the Raft paper's Figure 3, with the names of the
/// TLA+ specification in the Raft thesis. The local properties are closer to the cause of a bug:
/// they are violated long before a global one is.
@NullMarked
package io.balsa.raft.testkit.property;

import org.jspecify.annotations.NullMarked;
