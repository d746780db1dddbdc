/// Watches a group, and checks every property after each event.
///
/// Start with [PropertyChecker].
@NullMarked
package io.balsa.raft.testkit.checker;

import org.jspecify.annotations.NullMarked;
