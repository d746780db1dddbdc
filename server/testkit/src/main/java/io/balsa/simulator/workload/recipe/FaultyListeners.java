package io.balsa.simulator.workload.recipe;

import io.balsa.client.Listenable;
import io.balsa.simulator.cluster.SimulatedApiClient;

import java.util.function.Consumer;

/// The listeners of a careless application.
final class FaultyListeners {
    @SuppressWarnings("StaticAssignmentOfThrowable") // Its stack trace does not matter.
    private static final RuntimeException BUG = new IllegalStateException("a listener's bug");

    private FaultyListeners() {}

    /// Adds a listener that never returns, and behind it one that throws after each call.
    static <T> void add(Listenable<T> source, Consumer<T> listener) {
        source.onChange(_ -> {}, _ -> {});
        source.onChange(state -> {
            listener.accept(state);
            throw BUG;
        });
    }

    /// The client catches and logs all failures, so it would hide those of the simulation too.
    static void checkLog(SimulatedApiClient client) {
        for (var failure : client.loggedFailures()) {
            if (!failure.equals(BUG)) {
                throw new IllegalStateException(client + " has logged a failure", failure);
            }
        }
    }
}
