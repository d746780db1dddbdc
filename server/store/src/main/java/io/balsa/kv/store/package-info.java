/// The replicated key-value store.
///
/// Start with [KvStore], the state machine. [RequestValidation] checks a request before it is
/// proposed, and [KvStore.StoreContent] is the store as a backup sees it. Each subpackage uses only
/// those listed before it:
///
/// - `model`: keys, operations and results
/// - `auth`: users and roles
/// - `command`, `codec`: the commands in the Raft log, and their encoding
/// - `lease`: leases and their expiry
/// - `files`: the revision files, which hold values and changes, and the value cache
/// - `index`: the latest version of each key
/// - `mvcc`: revisions, history and compaction
/// - `txn`: execution of operations
/// - `session`: deduplication of retried commands
/// - `snapshot`: full and delta snapshots
///
/// The semantics are those of etcd v3: one revision per write command, consistent reads of the
/// whole store at any retained revision, and keys ordered as unsigned bytes.
///
/// A member's state depends on the log alone. Applying a command reads no clock, uses no random
/// numbers, and depends on no iteration order that varies between JVM runs.
@NullMarked
package io.balsa.kv.store;

import org.jspecify.annotations.NullMarked;
