/// What a host shares among its members: budgets, permits, and what it knows of other hosts.
///
/// Start with [Host].
@NullMarked
package io.balsa.raft.node.hosting;

import org.jspecify.annotations.NullMarked;
