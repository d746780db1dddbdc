package io.balsa.client.recipes;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The value of an instance's key: its address, or, with metadata, the JSON object that etcd's Go
/// client reads and writes.
final class InstanceFormat {
    private static final String ADDRESS = "Addr";
    private static final String METADATA = "Metadata";

    private InstanceFormat() {}

    static String write(ServiceInstance instance) {
        if (instance.metadata().isEmpty() && !instance.address().startsWith("{")) {
            return instance.address();
        }
        var metadata =
                instance.metadata().entrySet().stream()
                        .map(entry -> quoted(entry.getKey()) + ":" + quoted(entry.getValue()))
                        .collect(Collectors.joining(","));
        return "{\"%s\":%s,\"%s\":{%s}}"
                .formatted(ADDRESS, quoted(instance.address()), METADATA, metadata);
    }

    private static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (var i = 0; i < text.length(); i++) {
            var character = text.charAt(i);
            if (character == '"' || character == '\\') {
                quoted.append('\\').append(character);
            } else if (character < ' ') {
                quoted.append("\\u%04x".formatted((int) character));
            } else {
                quoted.append(character);
            }
        }
        return quoted.append('"').toString();
    }

    /// Any value that is not such an object is an address.
    static ServiceInstance read(String service, String id, String value) {
        try {
            if (JsonReader.read(value) instanceof Map<?, ?> fields
                    && fields.get(ADDRESS) instanceof String address) {
                return new ServiceInstance(service, id, address, texts(fields.get(METADATA)));
            }
        } catch (IllegalArgumentException noJson) {
            // Most addresses are not JSON.
        }
        return new ServiceInstance(service, id, value, Map.of());
    }

    private static Map<String, String> texts(@Nullable Object metadata) {
        var texts = new TreeMap<String, String>();
        if (metadata instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> texts.put("" + name, "" + value));
        }
        return texts;
    }
}
