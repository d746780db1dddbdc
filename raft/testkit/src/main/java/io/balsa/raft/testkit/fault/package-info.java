/// The faults of machines and of the network between them, for the simulations of one group, of
/// hosts and of the server. Start with [io.balsa.raft.testkit.fault.FaultInjector].
@NullMarked
package io.balsa.raft.testkit.fault;

import org.jspecify.annotations.NullMarked;
