package io.balsa.client.recipes;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// An instance of a service.
///
/// @param id unique for each registration
/// @param address its address, in a form that its callers understand
/// @param metadata additional attributes, such as its zone, weight or version
public record ServiceInstance(
        String service, String id, String address, Map<String, String> metadata) {
    public ServiceInstance {
        metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
    }
}
