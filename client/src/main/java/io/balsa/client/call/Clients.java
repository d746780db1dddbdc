package io.balsa.client.call;

import static java.util.Objects.requireNonNull;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.ClientRuntime.InProcessTransport;

import org.jspecify.annotations.Nullable;

/// What the client's other packages, the embedded server and the simulator need of [BalsaClient]
/// beyond its API. It works like the JDK's `SharedSecrets`.
public final class Clients {
    private static volatile @Nullable Access access;

    private Clients() {}

    /// Implemented by [BalsaClient].
    public interface Access {
        BalsaClient create(CallContext context);

        CallContext contextOf(BalsaClient client);
    }

    public static void register(Access implementation) {
        access = implementation;
    }

    public static BalsaClient inProcess(ClientOptions options, InProcessTransport transport) {
        return inProcess(options, transport, new DefaultClientRuntime());
    }

    public static BalsaClient inProcess(
            ClientOptions options, InProcessTransport transport, ClientRuntime runtime) {
        return requireNonNull(access).create(CallContext.of(options, runtime, transport));
    }

    public static CallContext contextOf(BalsaClient client) {
        return requireNonNull(access).contextOf(client);
    }
}
