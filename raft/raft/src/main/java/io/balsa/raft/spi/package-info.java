/// What to implement to replace a part of Balsa: the [LogStore], the [Transport], or the
/// [StateFiles] of a state machine.
///
/// `balsa-raft-testkit` has a contract test for each.
@NullMarked
package io.balsa.raft.spi;

import org.jspecify.annotations.NullMarked;
