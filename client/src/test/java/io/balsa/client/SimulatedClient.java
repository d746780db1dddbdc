package io.balsa.client;

/// Opens clients that live in simulated time.
public final class SimulatedClient {
    private SimulatedClient() {}

    public static BalsaClient of(ClientOptions options, ClientRuntime runtime) {
        return BalsaClient.of(options, runtime);
    }
}
