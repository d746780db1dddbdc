/// Records operations of clients, and checks whether they are linearizable.
///
/// Start with [History], which records operations, and [LinearizabilityChecker], which compares
/// them with a [SequentialModel] such as [Register].
@NullMarked
package io.balsa.raft.testkit.history;

import org.jspecify.annotations.NullMarked;
