/// Counts and measures what a member does, and writes log lines for the operator.
@NullMarked
package io.balsa.raft.node.monitor;

import org.jspecify.annotations.NullMarked;
