/// The replicated key-value store.
///
/// Start with [Operation], what a client can do with the store, and [KvResult], the results. A
/// [Command] is what the log contains. `CommandValidation` checks a command before it enters the
/// log. `CommandFormat` defines its bytes. [KvStore] applies it on every member. Reads do not enter
/// the log: [RangeQuery] describes a read, and [KvStore#read] answers it.
///
/// The rules are those of etcd v3: one revision for each command that writes, the whole store at
/// one revision at any time, and keys in the order of their unsigned bytes.
///
/// A member's store depends on the log alone. Nothing here reads a clock, uses random numbers, or
/// depends on an order that differs between runs of Java. No entry, however damaged, makes it
/// throw.
@NullMarked
package io.balsa.kv.store;

import org.jspecify.annotations.NullMarked;
