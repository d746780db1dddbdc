/// Leases: their replicated state ([LeaseTable]), the commands that change it ([LeaseCommands]),
/// and the local clock by which the leader expires them ([LeaseClock]).
@NullMarked
package io.balsa.kv.store.lease;

import org.jspecify.annotations.NullMarked;
