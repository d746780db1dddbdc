package io.balsa.client.recipes;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;

import java.util.Map;
import java.util.TreeMap;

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
        var metadata = new JsonObject();
        instance.metadata().forEach(metadata::addProperty);
        var fields = new JsonObject();
        fields.addProperty(ADDRESS, instance.address());
        fields.add(METADATA, metadata);
        return fields.toString();
    }

    /// Any value that is not such an object is an address.
    static ServiceInstance read(String service, String id, String value) {
        try {
            if (value.stripLeading().startsWith("{")
                    && JsonParser.parseString(value) instanceof JsonObject fields
                    && fields.get(ADDRESS) instanceof JsonPrimitive address) {
                var texts = new TreeMap<String, String>();
                if (fields.get(METADATA) instanceof JsonObject metadata) {
                    metadata.asMap()
                            .forEach((name, item) ->
                                    texts.put(
                                            name,
                                            item.isJsonPrimitive()
                                                    ? item.getAsString()
                                                    : item.toString()));
                }
                return new ServiceInstance(service, id, address.getAsString(), texts);
            }
        } catch (JsonParseException noJson) {
            // It only looks like an object.
        }
        return new ServiceInstance(service, id, value, Map.of());
    }
}
