package io.balsa.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/// Uses calls, streams, errors and TLS, so that [ReflectionTrace] sees all reflection in the
/// client's libraries.
final class ClosedWorldProgram {
    private ClosedWorldProgram() {}

    /// Exits normally on success.
    ///
    /// @param arguments a plaintext endpoint, a TLS endpoint, and its CA file
    public static void main(String[] arguments) throws Exception {
        use(ClientOptions.of(arguments[0]));
        use(
                ClientOptions.of(arguments[1])
                        .withSecurity(new ConnectionSecurity.Tls(Path.of(arguments[2]))));
    }

    private static void use(ClientOptions options) throws InterruptedException {
        var hasChanged = new CountDownLatch(1);
        try (var client = BalsaClient.of(options.withTimeout(Duration.ofSeconds(60)));
                var settings =
                        client.recipes().configuration("shop/", all -> all.number("stock", 0));
                var lock = client.recipes().lock("backup").acquire()) {
            settings.onChange(_ -> hasChanged.countDown());
            client.keys()
                    .commit(
                            Transaction.when(lock.stillHeld())
                                    .then(Operation.put("shop/stock", "3")));
            hasChanged.await();
            client.admin().status(options.endpoints().getFirst());
            try {
                client.keys().put("shop/stock", "4", Long.MAX_VALUE);
                throw new IllegalStateException("there is no such lease");
            } catch (CallFailure _) {
                // The details of an error have been read.
            }
        }
    }
}
