/// The memory that clients make a member hold, and how they share it.
///
/// Start with [Ledger]. Code that allocates on a client's behalf first adds the bytes to a
/// [Reservation] in that client's [MemoryBudget].
@NullMarked
package io.balsa.server.kernel.runtime.memory;

import org.jspecify.annotations.NullMarked;
