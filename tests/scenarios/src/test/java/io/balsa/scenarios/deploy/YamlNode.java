package io.balsa.scenarios.deploy;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A node in a YAML document, with its path, such as `spec.template.spec`.
record YamlNode(String location, Object content) {

    /// The directory `deploy`.
    static final Path DEPLOY = Path.of("../..", "deploy").toAbsolutePath().normalize();

    /// All documents of a file.
    static List<YamlNode> documents(String file) {
        try (var reader = Files.newBufferedReader(DEPLOY.resolve(file))) {
            var documents = new ArrayList<YamlNode>();
            var parser = new org.yaml.snakeyaml.Yaml(new SafeConstructor(new LoaderOptions()));
            for (var document : parser.loadAll(reader)) {
                documents.add(new YamlNode(file, document));
            }
            return documents;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The node at a path of names and numbers, which must exist.
    YamlNode at(String path) {
        var here = this;
        for (var step : path.split("\\.", -1)) {
            here = here.step(step);
        }
        return here;
    }

    private YamlNode step(String name) {
        var next =
                switch (content) {
                    case Map<?, ?> map -> map.get(name);
                    case List<?> list -> list.get(Integer.parseInt(name));
                    default -> null;
                };
        if (next == null) {
            throw new AssertionError("there is no %s in %s".formatted(name, location));
        }
        return new YamlNode(location + "." + name, next);
    }

    boolean has(String name) {
        return content instanceof Map<?, ?> map && map.containsKey(name);
    }

    String text() {
        return content.toString();
    }

    List<YamlNode> items() {
        var items = new ArrayList<YamlNode>();
        for (var i = 0; i < ((List<?>) content).size(); i++) {
            items.add(step("" + i));
        }
        return items;
    }

    /// The children of this node as strings, by name.
    Map<String, String> texts() {
        var texts = new TreeMap<String, String>();
        ((Map<?, ?>) content)
                .forEach((name, value) -> texts.put(name.toString(), value.toString()));
        return texts;
    }
}
