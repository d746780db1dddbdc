/// Deduplicates retried commands, for the library and for the server's store.
///
/// Start with [SessionTable].
@NullMarked
package io.balsa.raft.node.session;

import org.jspecify.annotations.NullMarked;
