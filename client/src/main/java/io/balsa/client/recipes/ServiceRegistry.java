package io.balsa.client.recipes;

import io.balsa.client.KeyValue;
import io.balsa.client.call.BlockingCalls;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Services that say where they are, and those who look for them.
///
/// An instance is a key `registry/service/id` whose value is its address, or a JSON object with its
/// address and its metadata. It vanishes when its process is gone.
public final class ServiceRegistry {
    /// For the names and values of an instance's metadata together: every caller has a copy.
    public static final int METADATA_CHARACTERS_MAX = 4_096;

    private final Recipes recipes;
    private final String name;

    ServiceRegistry(Recipes recipes, String name) {
        this.recipes = recipes;
        this.name = name;
    }

    /// Says that a service is at this address, until the answer is closed.
    ///
    /// @throws io.balsa.client.CallFailure if no member answers
    public Registration register(String service, String address) {
        return register(service, address, Map.of(), () -> true);
    }

    /// The same while the service is healthy.
    ///
    /// @param isHealthy is asked three times in each TTL. If it throws, the service is not healthy
    /// @throws io.balsa.client.CallFailure if no member answers
    public Registration register(String service, String address, BooleanSupplier isHealthy) {
        return register(service, address, Map.of(), isHealthy);
    }

    /// The same with more that callers may want to know, such as the service's zone or version.
    ///
    /// @throws io.balsa.client.CallFailure if no member answers
    /// @throws IllegalArgumentException if the metadata is longer than [#METADATA_CHARACTERS_MAX]
    public Registration register(
            String service,
            String address,
            Map<String, String> metadata,
            BooleanSupplier isHealthy) {
        var registration = registerAsync(service, address, metadata, isHealthy);
        try {
            return BlockingCalls.change(registration);
        } finally {
            registration.cancel(false);
        }
    }

    /// The same without a thread that waits. Cancelling the future gives up.
    public CompletableFuture<Registration> registerAsync(
            String service,
            String address,
            Map<String, String> metadata,
            BooleanSupplier isHealthy) {
        if (service.contains("/")) {
            throw new IllegalArgumentException("a service has no slash in its name: " + service);
        }
        checkLength(metadata);
        var instance =
                new ServiceInstance(service, UUID.randomUUID().toString(), address, metadata);
        return Registration.begin(recipes, prefix(service) + instance.id(), instance, isHealthy);
    }

    private static void checkLength(Map<String, String> metadata) {
        var characters =
                metadata.entrySet().stream()
                        .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                        .sum();
        if (characters > METADATA_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "metadata of %d characters: at most %d are allowed"
                            .formatted(characters, METADATA_CHARACTERS_MAX));
        }
    }

    /// All who offer a service, kept up to date.
    ///
    /// @throws io.balsa.client.CallFailure if no member answers
    public ServiceInstances discover(String service) {
        return BlockingCalls.read(discoverAsync(service));
    }

    /// The same without a thread that waits.
    public CompletableFuture<ServiceInstances> discoverAsync(String service) {
        var prefix = prefix(service);
        return recipes.cacheAsync(prefix)
                .thenApply(cache ->
                        new ServiceInstances(
                                cache, pair -> instance(service, prefix.length(), pair)));
    }

    private static ServiceInstance instance(String service, int prefixLength, KeyValue pair) {
        return InstanceFormat.read(service, pair.name().substring(prefixLength), pair.text());
    }

    private String prefix(String service) {
        return name + "/" + service + "/";
    }
}
