/// The values of the Raft protocol that applications see: ids, memberships, roles and progress.
///
/// All are immutable and thread-safe.
@NullMarked
package io.balsa.raft.model;

import org.jspecify.annotations.NullMarked;
