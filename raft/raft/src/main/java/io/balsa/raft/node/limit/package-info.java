/// Thread-safe limits: on a queue, on concurrent work, and on a rate.
///
/// Start with [QueueBudget].
@NullMarked
package io.balsa.raft.node.limit;

import org.jspecify.annotations.NullMarked;
