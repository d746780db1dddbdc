package io.balsa.server.main.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A TOML document.
///
/// @param name the file's name in messages
/// @param literals by their full keys, such as `node.node_id`
/// @param lines of the keys, and of the items of arrays, such as `cluster.peers[0]`
record TomlFile(String name, Map<String, Object> literals, Map<String, Integer> lines) {
    /// No file, so everything has its default.
    static final TomlFile NONE = new TomlFile("configuration", Map.of(), Map.of());

    static TomlFile read(Path file) throws ConfigException {
        try {
            return parse(file.toString(), Files.readString(file));
        } catch (IOException failure) {
            throw new ConfigException(
                    file.toString(),
                    switch (failure) {
                        case CharacterCodingException _ -> "not a TOML file: invalid UTF-8";
                        case NoSuchFileException _ ->
                                "does not exist; create it with 'balsa config example',"
                                        + " or specify another file";
                        case AccessDeniedException _ ->
                                "permission denied; make it readable by the user that runs"
                                        + " this process";
                        default ->
                                "cannot be read (%s); specify another file"
                                        .formatted(failure.getMessage());
                    });
        }
    }

    static TomlFile parse(String name, String text) throws ConfigException {
        var parser = new TomlMapper();
        try {
            var literals = flatten("", parser.readTree(text), new LinkedHashMap<>());
            if (!UTF_8.newEncoder().canEncode(literals.toString())) {
                throw new ConfigException(name, "invalid string: unpaired surrogate");
            }
            return new TomlFile(name, literals, lines(parser, text));
        } catch (JacksonException invalid) {
            var line = invalid.getLocation() == null ? 0 : invalid.getLocation().getLineNr();
            throw new ConfigException(
                    line > 0 ? name + ":" + line : name,
                    "invalid TOML: " + invalid.getOriginalMessage());
        }
    }

    /// The parser reports no positions, so a key's line is the first with which it finds the key.
    private static Map<String, Integer> lines(TomlMapper parser, String text) {
        var found = new HashMap<String, Integer>();
        var beginning = new StringBuilder();
        var lines = text.lines().toList();
        for (var at = 0; at < lines.size(); at++) {
            var number = at + 1;
            beginning.append(lines.get(at).replaceFirst("^\\s*#.*", "")).append('\n');
            if (lines.get(at).matches("\\s*(#.*)?")) {
                continue;
            }
            try {
                flatten("", parser.readTree(beginning.toString()), new HashMap<>())
                        .forEach((key, literal) -> {
                            found.putIfAbsent(key, number);
                            if (literal instanceof List<?> items) {
                                found.putIfAbsent(
                                        "%s[%d]".formatted(key, items.size() - 1), number);
                            }
                        });
            } catch (JacksonException _) {
                // The line ends within a value.
            }
        }
        return found;
    }

    private static Map<String, Object> flatten(
            String prefix, JsonNode table, Map<String, Object> literals) {
        for (var field : table.properties()) {
            if (field.getValue().isObject()) {
                flatten(prefix + field.getKey() + ".", field.getValue(), literals);
            } else {
                literals.put(prefix + field.getKey(), literal(field.getValue()));
            }
        }
        return literals;
    }

    private static Object literal(JsonNode node) {
        return switch (node.getNodeType()) {
            case BOOLEAN -> node.booleanValue();
            case NUMBER ->
                    node.isIntegralNumber() && node.canConvertToLong()
                            ? (Object) node.longValue()
                            : node.numberValue().doubleValue();
            case ARRAY -> node.valueStream().map(TomlFile::literal).toList();
            case OBJECT -> flatten("", node, new LinkedHashMap<>());
            default -> node.asString();
        };
    }

    /// The file, with the line of the first of `paths` that it has.
    String place(String... paths) {
        return Stream.of(paths)
                .filter(lines::containsKey)
                .map(path -> name + ":" + lines.get(path))
                .findFirst()
                .orElse(name);
    }
}
