/// Multi-version concurrency control: revisions, the history of each key, compaction, read views,
/// and the change log that feeds watches.
///
/// Start with [MvccStore].
@NullMarked
package io.balsa.kv.store.mvcc;

import org.jspecify.annotations.NullMarked;
