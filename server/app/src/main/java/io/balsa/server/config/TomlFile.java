package io.balsa.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A TOML document with each value under its full path, such as `node.node_id`, or
/// `cluster.peers[0].addr` for an array of tables.
///
/// @param name the file's name in messages
record TomlFile(String name, Map<String, JsonNode> values, TomlLines lines) {
    /// No file, so everything has its default.
    static final TomlFile NONE = new TomlFile("configuration", Map.of(), TomlLines.of(""));

    /// @throws ConfigException if it is not valid TOML
    static TomlFile parse(String name, String text) throws ConfigException {
        var values = new LinkedHashMap<String, JsonNode>();
        try {
            flatten("", new TomlMapper().readTree(text), values);
        } catch (JsonProcessingException invalid) {
            var line = invalid.getLocation() == null ? 0 : invalid.getLocation().getLineNr();
            var place = line > 0 ? name + ":" + line : name;
            throw new ConfigException(
                    List.of(
                            new ConfigProblem(
                                    place, "invalid TOML: " + invalid.getOriginalMessage())));
        }
        return new TomlFile(name, values, TomlLines.of(text));
    }

    private static void flatten(String path, JsonNode node, Map<String, JsonNode> values)
            throws ConfigException {
        if (node instanceof ObjectNode table) {
            for (var field : table.properties()) {
                var key = path.isEmpty() ? field.getKey() : path + "." + field.getKey();
                flatten(key, field.getValue(), values);
            }
        } else if (isArrayOfTables(node)) {
            for (var i = 0; i < node.size(); i++) {
                flatten("%s[%d]".formatted(path, i), node.get(i), values);
            }
        } else if (node.isTextual() && !UTF_8.newEncoder().canEncode(node.textValue())) {
            throw new ConfigException(
                    List.of(new ConfigProblem(path, "invalid string: unpaired surrogate")));
        } else {
            values.put(path, node);
        }
    }

    private static boolean isArrayOfTables(JsonNode node) {
        return node.isArray() && !node.isEmpty() && node.valueStream().allMatch(JsonNode::isObject);
    }

    /// The file and line of a value, or of the nearest known place.
    String place(String path) {
        var line = lines.line(path);
        return line > 0 ? name + ":" + line : name;
    }
}
