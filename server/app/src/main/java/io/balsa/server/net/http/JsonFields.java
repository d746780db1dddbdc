package io.balsa.server.net.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.kv.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.util.TreeSet;
import java.util.function.Predicate;

/// The fields of a JSON object, read by name and type. Fields that are never read are an error.
public final class JsonFields {
    private final ObjectNode object;
    private final TreeSet<String> known = new TreeSet<>();

    public JsonFields(ObjectNode object) {
        this.object = object;
    }

    public boolean has(String name) {
        known.add(name);
        return object.hasNonNull(name);
    }

    public String text(String name) throws BadRequest {
        return required(name, JsonNode::isTextual, "text").textValue();
    }

    /// A text as UTF-8 bytes.
    public Bytes bytes(String name) throws BadRequest {
        return Json.bytes(required(name, JsonNode::isTextual, "text"), name);
    }

    public long number(String name) throws BadRequest {
        return required(
                        name,
                        node -> node.isIntegralNumber() && node.canConvertToLong(),
                        "an integer")
                .longValue();
    }

    public long number(String name, long otherwise) throws BadRequest {
        return has(name) ? number(name) : otherwise;
    }

    public boolean flag(String name, boolean otherwise) throws BadRequest {
        return has(name)
                ? required(name, JsonNode::isBoolean, "true or false").booleanValue()
                : otherwise;
    }

    /// A field of any type.
    public JsonNode node(String name) throws BadRequest {
        return required(name, _ -> true, "any JSON value");
    }

    /// Checks that there are no other fields.
    public void finish() throws BadRequest {
        for (var field : object.properties()) {
            if (!known.contains(field.getKey())) {
                throw new BadRequest(
                        "unknown field \"%s\"; expected one of %s"
                                .formatted(field.getKey(), known));
            }
        }
    }

    private JsonNode required(String name, Predicate<JsonNode> type, String wanted)
            throws BadRequest {
        known.add(name);
        @Nullable JsonNode node = object.get(name);
        if (node == null || node.isNull()) {
            throw new BadRequest(
                    "the field \"%s\" is missing: expected %s".formatted(name, wanted));
        }
        if (!type.test(node)) {
            throw new BadRequest("the field \"%s\" must be %s".formatted(name, wanted));
        }
        return node;
    }
}
