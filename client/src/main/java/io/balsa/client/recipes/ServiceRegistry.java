package io.balsa.client.recipes;

import io.balsa.client.Bytes;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Service registration and discovery. Thread-safe.
///
/// An instance is a key `registry/service/id` whose value is its address, or a JSON object with its
/// address and metadata. The key is attached to a lease, so it is deleted when its process dies.
public final class ServiceRegistry {
    /// The limit for the total length of an instance's metadata names and values. Every caller
    /// caches them.
    public static final int METADATA_CHARACTERS_MAX = 4_096;

    private final Recipes recipes;
    private final String name;

    ServiceRegistry(Recipes recipes, String name) {
        this.recipes = recipes;
        this.name = name;
    }

    /// Registers a service instance at this address, until the result is closed.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public Registration register(String service, String address) {
        return register(service, address, Map.of(), () -> true);
    }

    /// Registers a service instance while it is healthy.
    ///
    /// @param isHealthy called three times per TTL. If it throws, or does not return within the
    ///   TTL, the instance is unhealthy
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public Registration register(String service, String address, BooleanSupplier isHealthy) {
        return register(service, address, Map.of(), isHealthy);
    }

    /// Registers a service instance with metadata, such as its zone or version, while it is
    /// healthy.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    /// @throws IllegalArgumentException if the metadata is longer than [#METADATA_CHARACTERS_MAX]
    public Registration register(
            String service,
            String address,
            Map<String, String> metadata,
            BooleanSupplier isHealthy) {
        return Waits.take(
                registerAsync(service, address, metadata, isHealthy), Registration::abandon);
    }

    /// The non-blocking form of `register`. Cancelling the future abandons the registration.
    public CompletableFuture<Registration> registerAsync(
            String service,
            String address,
            Map<String, String> metadata,
            BooleanSupplier isHealthy) {
        if (service.contains("/")) {
            throw new IllegalArgumentException(
                    "a service name must not contain a slash: " + service);
        }
        checkLength(metadata);
        var bytes = new byte[2 * Long.BYTES];
        recipes.runtime().random().nextBytes(bytes);
        var id = UUID.nameUUIDFromBytes(bytes);
        var instance = new ServiceInstance(service, id.toString(), address, metadata);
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

    /// The instances of a service, kept up to date.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public ServiceInstances discover(String service) {
        return Waits.take(discoverAsync(service), ServiceInstances::close);
    }

    /// The non-blocking form of [#discover].
    public CompletableFuture<ServiceInstances> discoverAsync(String service) {
        return ServiceInstances.open(recipes, service, Bytes.of(prefix(service)));
    }

    private String prefix(String service) {
        return name + "/" + service + "/";
    }
}
