/// Executes puts, deletes, range reads and transactions against the MVCC store, within their work
/// limits.
///
/// Start with [WriteExecution] for writes and [QueryExecution] for reads.
@NullMarked
package io.balsa.kv.store.txn;

import org.jspecify.annotations.NullMarked;
