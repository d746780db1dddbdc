package io.balsa.simulator.workload.lock;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.lease.OpenCall;
import io.grpc.Status;

import java.util.function.Consumer;

/// How a [LockContender] uses either the lock API or the election API.
///
/// @param <A> the response that grants the lock
interface LockApi<A> {
    /// Sends a request for the lock to any member.
    OpenCall<?, A> acquire(
            SimulatedApiClient client,
            long lease,
            Consumer<A> onGranted,
            Consumer<Status> onFailure);

    /// Does what a holder does, and then releases the lock with a single attempt.
    void holdAndRelease(SimulatedApiClient client, A grant, Consumer<Status> onReleased);
}
